import { expect, test } from 'vitest';
import { folderAddressOf } from './folder-address';

test.each([
  ['blog.example/raftarium', 'https://blog.example/raftarium/'],
  [' https://blog.example/r/embed.html ', 'https://blog.example/r/'],
  ['/blog/figure.js', '/blog/'],
  ['localhost:8000/r', 'http://localhost:8000/r/'],
  ['127.0.0.1:8000', 'http://127.0.0.1:8000/'],
  ['/raftarium', '/raftarium/'],
  ['raftarium', 'raftarium/'],
  ['../r/', '../r/'],
  ['my blog', null],
  ['ftp://blog.example/', null],
  ['', null],
])('the folder “%s”', (typed, address) => expect(folderAddressOf(typed)).toBe(address));

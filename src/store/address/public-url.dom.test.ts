import { afterEach, expect, test } from 'vitest';
import { publicPageUrl, setPublicPageUrl, toPublicUrl } from './public-url';

afterEach(() => localStorage.clear());

test('local addresses are not public', () => {
  const local = [
    'localhost:5173/',
    'raft.localhost/',
    '127.0.0.1:4173/raftarium/',
    '127.1.2.3/',
    '[::1]:80/',
    '0.0.0.0/',
  ];
  const others = ['file:///home/ada/talks/raftarium.html#run=x', 'blob:https://a.example/1', 'about:srcdoc', '', 'a b'];
  for (const address of [...local.map((host) => `http://${host}`), ...others]) {
    expect(toPublicUrl(address), address).toBeNull();
  }
  expect(toPublicUrl('https://a.example/raft/?x=1#run=y')).toBe('https://a.example/raft/');
  expect(toPublicUrl('http://192.168.1.7:8000/embed.html?t=1')).toBe('http://192.168.1.7:8000/');
});

test('the address is the current one, the one entered by the user, or the one from the build', () => {
  const file = 'file:///home/ada/talks/raftarium.html';
  expect(publicPageUrl(file, '')).toBeNull();
  expect(publicPageUrl(file, 'https://built.example/raft/')).toBe('https://built.example/raft/');
  expect(setPublicPageUrl('localhost:5173')).toBe(false);
  expect(setPublicPageUrl(' talks.example/raft/ ')).toBe(true);
  expect(publicPageUrl(file, 'https://built.example/raft/')).toBe('https://talks.example/raft/');
  expect(publicPageUrl('https://here.example/#play', '')).toBe('https://here.example/');
});

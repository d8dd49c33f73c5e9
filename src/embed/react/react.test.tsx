import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { EMBED_OPTION_NAMES } from '../../engine/share/embed-options';
import { EMBED_PARAMETER_NAMES } from '../protocol/embed-client';
import { Figure, Raftarium } from './react';

test('component and element know every parameter; only the element knows when to load', () => {
  expect([...EMBED_PARAMETER_NAMES, 'load'].toSorted()).toEqual(EMBED_OPTION_NAMES.toSorted());
  const duel = renderToStaticMarkup(<Raftarium protocol="paxos" scenario="duel" />);
  expect(duel).toContain('src="/raftarium/embed.html#protocol=paxos&amp;scenario=duel"');
  expect(duel).toContain('width="640" height="470"');
});

test('a challenge has room for its answers, unless its author says otherwise', () => {
  expect(renderToStaticMarkup(<Raftarium challenge="healing" />)).toContain('width="640" height="560"');
  expect(renderToStaticMarkup(<Raftarium challenge="healing" height={400} />)).toContain('width="640" height="400"');
});

test('a figure reads its text out of elements', () => {
  const asText = renderToStaticMarkup(<Figure>{'servers 3\n> Look.'}</Figure>);
  const block = (
    <pre>
      <code>
        servers {3}
        <br />
        {'> Look.'}
      </code>
    </pre>
  );
  const markdown = (
    <>
      <p>servers 3</p>
      <blockquote>
        <p>Look.</p>
      </blockquote>
    </>
  );
  for (const children of [block, markdown]) expect(renderToStaticMarkup(<Figure>{children}</Figure>)).toBe(asText);
});

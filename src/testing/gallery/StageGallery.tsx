import type { Frame } from '../../engine/trace/frame-types';
import { type Language, TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { Stage, type StageProps } from '../../picture/stage/Stage';
import { staticFrameSource } from '../../picture/stage/stage-types';
import { galleryFrame, galleryRun } from './frames';

interface StageCase {
  name: string;
  frame: () => Frame;
  size?: { width: number; height: number };
  props?: Partial<StageProps>;
}

const put = (key: string, value: string) =>
  ({ type: 'clientRequest', client: 1, operation: { type: 'put', key, value }, to: null }) as const;
const expire = (server: number) => ({ type: 'expireTimer', server }) as const;

/** The cluster at moments that show each of its marks. */
export const STAGE_GALLERY_CASES: StageCase[] = [
  { name: 'election', frame: () => galleryFrame(galleryRun(5, 3, [[20, expire(3)]]), 42) },
  {
    name: 'votes',
    frame: () =>
      galleryFrame(
        galleryRun(5, 3, [
          [20, expire(3)],
          [21, expire(5)],
        ]),
        48,
      ),
  },
  {
    name: 'replication',
    frame: () =>
      galleryFrame(
        galleryRun(5, 3, [
          [20, expire(1)],
          [150, put('x', '1')],
          [158, put('y', '4')],
        ]),
        184,
      ),
    props: { selection: { type: 'server', id: 1 } },
  },
  {
    name: 'partition',
    frame: () =>
      galleryFrame(
        galleryRun(5, 3, [
          [20, expire(1)],
          [150, put('x', '1')],
          [300, { type: 'partition', groups: [[1, 2]] }],
          [320, expire(3)],
          [460, { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'z', value: '3' }, to: 3 }],
        ]),
        478,
      ),
    props: { selection: { type: 'server', id: 3 }, onCut: () => {} },
  },
  {
    name: 'faults',
    frame: () =>
      galleryFrame(
        galleryRun(5, 3, [
          [20, expire(1)],
          [150, { type: 'crash', server: 5 }],
          [160, { type: 'pause', server: 4 }],
          [170, { type: 'isolate', server: 2 }],
          [175, { type: 'cut', from: 1, to: 3 }],
          [176, { type: 'hold', from: 3, to: 1 }],
          [290, put('x', '1')],
        ]),
        330,
      ),
  },
  {
    name: 'three groups',
    frame: () =>
      galleryFrame(
        galleryRun(7, 3, [
          [20, expire(1)],
          [
            100,
            {
              type: 'partition',
              groups: [
                [1, 2],
                [3, 4],
                [5, 6, 7],
              ],
            },
          ],
        ]),
        190,
      ),
  },
  {
    name: 'interleaved groups',
    frame: () =>
      galleryFrame(
        galleryRun(5, 3, [
          [20, expire(1)],
          [100, { type: 'partition', groups: [[1, 3]] }],
        ]),
        190,
      ),
  },
  { name: 'nine', frame: () => galleryFrame(galleryRun(9, 3, [[20, expire(4)]]), 50) },
  {
    name: 'nine, one alone',
    frame: () =>
      galleryFrame(
        galleryRun(9, 3, [
          [20, expire(4)],
          [90, { type: 'partition', groups: [[1]] }],
        ]),
        140,
      ),
  },
  {
    name: 'three',
    frame: () =>
      galleryFrame(
        galleryRun(3, 3, [
          [20, expire(2)],
          [100, put('a', '1')],
        ]),
        130,
      ),
  },
  {
    name: 'reduced motion',
    frame: () => galleryFrame(galleryRun(5, 3, [[20, expire(3)]]), 42),
    props: { reducedMotion: true },
  },
];

/** All cases in one theme and language, at the same size. */
export function StageGallery({ language, size }: { language: Language; size: { width: number; height: number } }) {
  const texts = loadAllTextsSync(language);
  return (
    <TextsProvider value={texts}>
      <div style={{ display: 'flex', flexWrap: 'wrap', gap: 8, background: 'var(--page)' }}>
        {STAGE_GALLERY_CASES.map(({ name, frame, props }) => (
          <figure key={name} style={{ margin: 0, background: 'var(--surface)', width: size.width }}>
            <figcaption style={{ font: '12px system-ui', color: 'var(--ink-3)' }}>{name}</figcaption>
            <div style={size}>
              <Stage source={staticFrameSource(frame())} texts={texts.stage} {...props} />
            </div>
          </figure>
        ))}
      </div>
    </TextsProvider>
  );
}

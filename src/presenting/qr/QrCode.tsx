import { useMemo } from 'react';
import { encode } from 'uqr';

interface QrCodeProps {
  readonly text: string;
  readonly tooLong: string;
}

/** Phones cannot read larger codes from a projector. */
export const MAX_QR_LENGTH = 1500;
/** The quiet zone that scanners need, in modules. */
const BORDER = 4;

/** A QR code; black on white in every theme, because scanners need that. */
export function QrCode({ text, tooLong }: QrCodeProps) {
  const code = useMemo(() => (text.length > MAX_QR_LENGTH ? null : qrPath(text)), [text]);
  if (code === null) return <p>{tooLong}</p>;
  return (
    <svg
      className="qr"
      viewBox={`0 0 ${code.size} ${code.size}`}
      shapeRendering="crispEdges"
      role="img"
      aria-label={text}
    >
      <rect width={code.size} height={code.size} fill="#ffffff" />
      <path d={code.d} fill="#000000" />
    </svg>
  );
}

/** The black modules as one SVG path, and the size of the code in modules. */
export function qrPath(text: string): { readonly size: number; readonly d: string } {
  const { data, size } = encode(text, { ecc: text.length > 400 ? 'L' : 'M', border: BORDER });
  const d = data.flatMap((row, y) => row.flatMap((black, x) => (black ? [`M${x} ${y}h1v1h-1z`] : []))).join('');
  return { size, d };
}

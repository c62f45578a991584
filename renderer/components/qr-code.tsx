import { useMemo } from 'react';
import { encode } from 'uqr';

/** Inline, because an image might not have loaded when printing starts. The border is the standard's quiet zone. */
export function QrCode({ text }: Readonly<{ text: string }>) {
  const { size, data } = useMemo(() => encode(text, { ecc: 'Q', border: 4 }), [text]);
  const path = data.flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : ''))).join('');
  return (
    <svg viewBox={`0 0 ${size} ${size}`} aria-hidden>
      <path d={path} />
    </svg>
  );
}

import { CircleCheck, CircleDashed, OctagonAlert, TriangleAlert } from 'lucide-react';
import type { Tone } from '#shared/contract/health-messages.ts';

const ICONS = { good: CircleCheck, warn: TriangleAlert, bad: OctagonAlert, idle: CircleDashed } as const;

/** A decorative severity icon. Always pair it with text. */
export function ToneIcon({ tone, size = 16 }: Readonly<{ tone: Tone; size?: number }>) {
  const Icon = ICONS[tone];
  return <Icon size={size} className="tone" data-tone={tone} />;
}

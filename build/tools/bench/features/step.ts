import type { Shape } from './shops.ts';
import type { Workstation } from './workstation.ts';

/** `next` returns a new number each time. */
export type Context = Workstation & Readonly<{ shape: Shape; next: () => number }>;
export type Step = (context: Context) => Promise<unknown>;

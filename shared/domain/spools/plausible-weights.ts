import type { Spool } from './schema.ts';

/** The range of plausible spool weights, from a sample coil to the largest industrial reel. */
const LIGHTEST_MG = 20_000;
const HEAVIEST_MG = 30_000_000;
/** Makers wind on a little more than the label says. */
const MAX_FILL = 1.15;

/**
 * The field whose weight is probably a typing mistake, or null. A spool of 1 g was meant to be 1 kg. A spool
 * of 1,000 g may hold 1,050 g, but not 9,700 g.
 */
export function implausibleWeight({
  totalMg,
  remainingMg,
}: Pick<Spool, 'totalMg' | 'remainingMg'>): 'totalMg' | 'remainingMg' | null {
  if (totalMg < LIGHTEST_MG || totalMg > HEAVIEST_MG) return 'totalMg';
  return remainingMg > totalMg * MAX_FILL ? 'remainingMg' : null;
}

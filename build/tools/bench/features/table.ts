/** The figures of one shop as a Markdown table. */
import { formatTable, number } from '../report.ts';
import type { Figures } from './measure.ts';

/** By the name of the feature. */
type Results = ReadonlyMap<string, Figures>;

const cell = (value: number | undefined) => (value === undefined ? '' : number.format(value));
const ratio = (own: Figures, other: Figures | undefined) => cell(other && own.cpuMs / other.cpuMs);

/** A feature that `other` lacks is left blank. `usual` is this checkout in the usual shop. */
export function formatShop(shop: string, own: Results, other?: Results, usual?: Results): string {
  const header = [
    `${shop} (ms)`,
    'CPU',
    'Stall',
    'Task',
    ...(usual ? ['CPU / usual'] : []),
    ...(other ? ['Other CPU', 'Other stall', 'Other task', 'CPU / other'] : []),
  ];
  const cells = (figures: Figures | undefined) => [
    (figures?.isCutShort ? 'over ' : '') + cell(figures?.cpuMs),
    cell(figures?.stallMs),
    cell(figures?.taskMs),
  ];
  const rows = [...own].map(([name, figures]) => [
    name,
    ...cells(figures),
    ...(usual ? [ratio(figures, usual.get(name))] : []),
    ...(other ? [...cells(other.get(name)), ratio(figures, other.get(name))] : []),
  ]);
  return formatTable(header, rows);
}

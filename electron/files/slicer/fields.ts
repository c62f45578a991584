/** The `key = value` pairs that slicers write, and the notations of their values. */
import { MAX_TOOLS } from '#shared/domain/files/schema.ts';

/** Pairs separated by `=`, `:` or `,`. Keys are looked up in lower case. Empty values are skipped. */
export class Fields {
  readonly #values = new Map<string, string[]>();

  /** Reads the whole-line comments of G-code. */
  constructor(gcode: string) {
    for (const [, name = '', rest = ''] of gcode.matchAll(/^;([^=:,\r\n]{1,64})[=:,](.*)/gm)) {
      const key = name.trim().toLowerCase();
      const value = rest.trim();
      if (value === '') continue;
      const values = this.#values.get(key);
      if (values) values.push(value);
      else this.#values.set(key, [value]);
    }
  }

  all(key: string): readonly string[] {
    return this.#values.get(key) ?? [];
  }

  /** The first value of the first of `keys` that occurs. */
  first(...keys: string[]): string | undefined {
    return keys.map((key) => this.all(key)[0]).find(Boolean);
  }

  /** The last value of the first of `keys` that occurs. */
  last(...keys: string[]): string | undefined {
    return keys.map((key) => this.all(key).at(-1)).find(Boolean);
  }
}

/** The number that `text` starts with, times `factor`. Slicers write 0 for "unused" and for "unknown". */
export function positive(text: string | undefined, factor = 1): number | undefined {
  const value = Number.parseFloat(text ?? '') * factor;
  return value > 0 && Number.isFinite(value) ? value : undefined;
}

/** A list is split again for each tool, so its length must be limited. */
const MAX_LIST_CHARACTERS = MAX_TOOLS * 200;

/** Splits a list with one entry per tool, such as `PLA;"PLA Silk"`, `[1.5, 0]` or `1.75|1.75`. */
export function perTool(text: string | undefined): (string | undefined)[] {
  return (
    text
      ?.slice(0, MAX_LIST_CHARACTERS)
      .split(/[,;|]/, MAX_TOOLS)
      .map((item) => item.replace(/["'[\]]/g, '').trim() || undefined) ?? []
  );
}

const UNIT_SECONDS: Record<string, number> = { d: 86_400, h: 3_600, m: 60, s: 1 };

/** Converts `1d 2h 3m 4s` or `1 hour 17 minutes` to seconds. */
export function duration(text = ''): number | undefined {
  let seconds = 0;
  for (const [, amount, unit = ''] of text
    .slice(0, 80)
    .toLowerCase()
    .matchAll(/([\d.]+) ?([dhms])/g)) {
    seconds += Number(amount) * (UNIT_SECONDS[unit] ?? 0);
  }
  return seconds || undefined;
}

/** The value that all entries share, if there is one. */
export const unanimous = <T>(values: readonly T[]) => (new Set(values).size === 1 ? values[0] : undefined);

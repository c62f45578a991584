/**
 * Case conversion pinned to Unicode 15.1. `toLowerCase` and `toUpperCase` use the runtime's tables, which
 * keep gaining case pairs (`ƛ` in Unicode 16), so workstations could apply one command differently. Unicode's
 * Case Pair Stability policy preserves existing pairs; all other characters are left unchanged here.
 */

/**
 * Hexadecimal code point ranges: `Changes_When_Casemapped` in Unicode 15.1, plus the first blocks, accents,
 * apostrophes and invisible marks, which determine whether a `Σ` is word-final.
 */
const STABLE_RANGES = `
  0-18c 18e-19a 19c-1a9 1ac-1b9 1bc-1bd 1bf 1c4-220 222-233 23a-254 256-257 259 25b-25c 260-261 263 265-266
  268-26c 26f 271-272 275 27d 280 282-283 287-28c 292 29d-29e 2b0-373 376-377 37b-37d 37f 386 388-38a 38c
  38e-3a1 3a3-3d1 3d5-3f5 3f7-3fb 3fd-481 48a-52f 531-556 561-587 10a0-10c5 10c7 10cd 10d0-10fa 10fd-10ff
  13a0-13f5 13f8-13fd 1c80-1c88 1c90-1cba 1cbd-1cbf 1d79 1d7d 1d8e 1e00-1e9b 1e9e 1ea0-1f15 1f18-1f1d
  1f20-1f45 1f48-1f4d 1f50-1f57 1f59 1f5b 1f5d 1f5f-1f7d 1f80-1fb4 1fb6-1fbc 1fbe 1fc2-1fc4 1fc6-1fcc
  1fd0-1fd3 1fd6-1fdb 1fe0-1fec 1ff2-1ff4 1ff6-1ffc 200b-200f 2018-2019 2024 2027 2126 212a-212b 2132 214e
  2160-217f 2183-2184 24b6-24e9 2c00-2c70 2c72-2c73 2c75-2c76 2c7e-2ce3 2ceb-2cee 2cf2-2cf3 2d00-2d25 2d27
  2d2d a640-a66d a680-a69b a722-a72f a732-a76f a779-a787 a78b-a78d a790-a794 a796-a7ae a7b0-a7ca a7d0-a7d1
  a7d6-a7d9 a7f5-a7f6 ab53 ab70-abbf fb00-fb06 fb13-fb17 ff21-ff3a ff41-ff5a 10400-1044f 104b0-104d3
  104d8-104fb 10570-1057a 1057c-1058a 1058c-10592 10594-10595 10597-105a1 105a3-105b1 105b3-105b9
  105bb-105bc 10c80-10cb2 10cc0-10cf2 118a0-118df 16e40-16e7f 1e900-1e943
`;

const STABLE_RUNS = new RegExp(`[${STABLE_RANGES.replace(/\w+/g, '\\u{$&}').replace(/\s/g, '')}]+`, 'gu');
/** Text without these characters is entirely stable and takes the fast path. */
const BEYOND_LATIN = /[\u0180-\uffff]/;

const lower = (text: string) => text.toLowerCase();
const upper = (text: string) => text.toUpperCase();

export const lowerCase = (text: string): string =>
  BEYOND_LATIN.test(text) ? text.replace(STABLE_RUNS, lower) : lower(text);

/** The result may be longer than the input (`ß`). */
export const upperCase = (text: string): string =>
  BEYOND_LATIN.test(text) ? text.replace(STABLE_RUNS, upper) : upper(text);

import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { CodedBeside } from './coded.ts';
import { Finding } from './health.ts';
import { Managed } from './membership.ts';
import { memberSaid } from './membership-words.ts';
import { trouble } from './troubles.ts';

const Said = z.object({ sentence: z.string(), why: CodedBeside });
const sentence = 'The disk hums.';
const MISSHAPEN = [
  'hums',
  null,
  7,
  [],
  {},
  { code: 'locked' },
  { code: 7, params: {} },
  { code: 'x', params: 'y' },
];

describe("OptionalMessageCode", () => {
  it("preserves known and unknown codes with their parameters", () => {
    for (const why of [
      trouble('foundLies', { what: trouble('empty'), directory: '/d' }),
      { code: 'hums', params: { since: null, where: { code: 'attic', params: { floor: [4] } } } },
    ])
      expect(Said.parse({ sentence, why })).toEqual({ sentence, why });
  });

  it("is optional", () => {
    expect(Said.parse({ sentence })).toEqual({ sentence });
  });

  it.each(MISSHAPEN)("drops a malformed code and keeps the sentence: %j", (why) => {
    expect(Said.parse({ sentence, why })).toEqual({ sentence });
    expect(Finding.parse({ code: 'records', what: sentence, trouble: why })).toEqual({
      code: 'records',
      what: sentence,
    });
    expect(Managed.parse({ ok: false, code: 'x', sentence, why })).toEqual({
      ok: false,
      code: 'x',
      sentence,
    });
  });

  it("round-trips in health warnings and refusals", () => {
    const finding = { code: 'lanOff', why: sentence, trouble: trouble('otherProgram') };
    expect(Finding.parse(finding)).toEqual(finding);
    const refused = { ok: false, code: 'x', ...memberSaid('nameTaken', { name: 'Laser' }) };
    expect(Managed.parse(refused)).toEqual(refused);
  });
});

import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { OptionalMessageCode } from './message-code.ts';
import { HealthWarning } from './health.ts';
import { MembershipResult } from './membership.ts';
import { membershipMessage } from './membership-messages.ts';
import { errorDetail } from './system-errors.ts';

const Message = z.object({ sentence: z.string(), why: OptionalMessageCode });
const sentence = 'The disk hums.';
const MALFORMED = [
  'hums',
  null,
  7,
  [],
  {},
  { code: 'locked' },
  { code: 7, params: {} },
  { code: 'x', params: 'y' },
];

describe('OptionalMessageCode', () => {
  it('preserves known and unknown codes with their parameters', () => {
    for (const why of [
      errorDetail('damagedFilesAt', { what: errorDetail('empty'), directory: '/d' }),
      { code: 'hums', params: { since: null, where: { code: 'attic', params: { floor: [4] } } } },
    ])
      expect(Message.parse({ sentence, why })).toEqual({ sentence, why });
  });

  it('is optional', () => {
    expect(Message.parse({ sentence })).toEqual({ sentence });
  });

  it.each(MALFORMED)('drops a malformed code and keeps the sentence: %j', (why) => {
    expect(Message.parse({ sentence, why })).toEqual({ sentence });
    expect(HealthWarning.parse({ code: 'records', what: sentence, trouble: why })).toEqual({
      code: 'records',
      what: sentence,
    });
    expect(MembershipResult.parse({ ok: false, code: 'x', sentence, why })).toEqual({
      ok: false,
      code: 'x',
      sentence,
    });
  });

  it('round-trips in health warnings and refusals', () => {
    const warning = { code: 'lanOff', why: sentence, trouble: errorDetail('otherProgram') };
    expect(HealthWarning.parse(warning)).toEqual(warning);
    const refused = { ok: false, code: 'x', ...membershipMessage('nameTaken', { name: 'Laser' }) };
    expect(MembershipResult.parse(refused)).toEqual(refused);
  });
});

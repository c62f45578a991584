import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { OptionalMessageCode } from './message-code.ts';
import { HealthWarning } from './health.ts';
import { MembershipResult } from './membership.ts';
import { membershipMessage } from './membership-messages.ts';
import { errorDetail } from './system-errors.ts';

const Message = z.object({ message: z.string(), reason: OptionalMessageCode });
const message = 'The disk hums.';
const MALFORMED = [
  'hums',
  null,
  7,
  [],
  {},
  { code: 'folderLocked' },
  { code: 7, params: {} },
  { code: 'x', params: 'y' },
];

describe('OptionalMessageCode', () => {
  it('preserves known and unknown codes with their parameters', () => {
    for (const reason of [
      errorDetail('damagedFilesAt', { detail: errorDetail('empty'), directory: '/d' }),
      { code: 'hums', params: { since: null, where: { code: 'attic', params: { floor: [4] } } } },
    ])
      expect(Message.parse({ message, reason })).toEqual({ message, reason });
  });

  it('is optional', () => {
    expect(Message.parse({ message })).toEqual({ message });
  });

  it.each(MALFORMED)('drops a malformed code and keeps the sentence: %j', (reason) => {
    expect(Message.parse({ message, reason })).toEqual({ message });
    expect(HealthWarning.parse({ code: 'dataDamaged', detail: message, error: reason })).toEqual({
      code: 'dataDamaged',
      detail: message,
    });
    expect(MembershipResult.parse({ ok: false, code: 'x', message, reason })).toEqual({
      ok: false,
      code: 'x',
      message,
    });
  });

  it('round-trips in health warnings and refusals', () => {
    const warning = { code: 'lanUnavailable', reason: message, error: errorDetail('addressInUse') };
    expect(HealthWarning.parse(warning)).toEqual(warning);
    const refused = { ok: false, code: 'x', ...membershipMessage('nameTaken', { name: 'Laser' }) };
    expect(MembershipResult.parse(refused)).toEqual(refused);
  });
});

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FORMAT } from '#shared/contract/format.ts';
import { type Frame, assembleGrant, MAX_AUTHORITIES_CHARS, newestThatFit, parseFrame } from './protocol.ts';
import { toInput } from './testing/handshake.ts';
import { formatJoinRejection, JOIN_REJECTION_CODES, toJoinRejection } from './rejection.ts';

const hash = 'A'.repeat(43);
const hello: Frame = {
  type: 'hello',
  protocol: 'printraft-join',
  version: FORMAT,
  node: 'n-1',
  name: 'Laser-PC',
  addresses: [],
  nonce: hash,
};

describe('parseFrame', () => {
  it('round-trips valid frames', () => {
    const frames: Frame[] = [
      hello,
      { type: 'commitment', hash },
      { type: 'opening', nonce: hash },
      { type: 'confirmation' },
      { type: 'proof', invitation: 'i-1', proof: 'A'.repeat(86) },
      { type: 'grant', part: 0, of: 1, bytes: Uint8Array.of(1) },
      { type: 'acknowledgement' },
      { type: 'refusal', code: 'tooManyAttempts', waitMs: 1_000 },
    ];
    for (const frame of frames) expect(toInput(frame)).toEqual({ type: 'frame', frame });
  });

  it('requires single-line names of at most 80 characters', () => {
    for (const name of ['', ' a', 'a\n', 'a\u202eb', 'x'.repeat(81), 'x'.repeat(10_000), '\ud800', 7, null])
      expect(parseFrame({ ...hello, name })).toEqual({ ok: false, code: 'malformed' });
    for (const name of ['<b>&"', 'x'.repeat(80), 'Büro 2', '工作室'])
      expect(parseFrame({ ...hello, name })).toMatchObject({ ok: true, frame: { name } });
  });

  it('rejects missing, extra and invalid fields', () => {
    for (const key of Object.keys(hello))
      expect(parseFrame({ ...hello, [key]: undefined })).toEqual({ ok: false, code: 'malformed' });
    for (const overrides of [
      { extra: 1 },
      { nonce: `${hash}A` },
      { nonce: '' },
      { addresses: Array(9).fill({ host: 'a', port: 1 }) },
      { addresses: [{ host: 'a', port: 0 }] },
      { node: 'x'.repeat(65) },
      { node: '😀'.repeat(33) },
      { node: '__proto__' },
      { type: 'other' },
    ])
      expect(parseFrame({ ...hello, ...overrides })).toEqual({ ok: false, code: 'malformed' });
  });

  it('reports which side to update on a version mismatch', () => {
    expect(parseFrame({ type: 'hello', protocol: 'printraft-join', version: FORMAT + 1, new: true })).toEqual(
      {
        ok: false,
        code: 'updateMember',
      },
    );
    expect(parseFrame({ ...hello, version: 2 })).toEqual({ ok: false, code: 'updateJoiner' });
  });

  it('reports arbitrary values as malformed without throwing', async () => {
    await fc.assert(
      fc.property(fc.anything({ withBigInt: true, withDate: true, withTypedArray: true }), (value) => {
        expect(parseFrame(value)).toEqual({ ok: false, code: 'malformed' });
      }),
    );
    expect(assembleGrant([Uint8Array.of(1, 2, 3)])).toBeNull();
    expect(assembleGrant([Buffer.from('{}')])).toBeNull();
  });
});

describe('join rejections', () => {
  it('have one distinct, jargon-free message per code', () => {
    const messages = JOIN_REJECTION_CODES.map((code) => formatJoinRejection({ code }));
    expect(new Set(messages).size).toBe(JOIN_REJECTION_CODES.length);
    for (const message of messages) {
      expect(message).toMatch(/^[A-Z].+\.$/);
      expect(message).not.toMatch(
        /raft\b(?<!PrintRaft)|majority|quorum|certificate|authority|node|TLS|nonce/i,
      );
    }
  });

  it('include the wait time', () => {
    const after = (waitMs: number) => formatJoinRejection({ code: 'tooManyAttempts', waitMs });
    expect(after(1)).toContain('1 second.');
    expect(after(59_001)).toContain('60 seconds.');
    expect(after(3_600_000)).toContain('60 minutes.');
  });

  it('map unknown codes from newer versions to failed', () => {
    expect(parseFrame({ type: 'refusal', code: 'somethingNew', more: 1 })).toEqual({
      ok: true,
      frame: { type: 'refusal', code: 'failed' },
    });
  });

  it('are derived from roster refusals', () => {
    expect(toJoinRejection({ code: 'invitationUsedUp', params: {} })).toEqual({ code: 'usedUp' });
    expect(toJoinRejection({ code: 'invitationExpired', params: {} })).toEqual({ code: 'expired' });
    expect(toJoinRejection({ code: 'removedId', params: { id: 'n' } })).toEqual({ code: 'removedId' });
    expect(toJoinRejection({ code: 'notAMember', params: { id: 'n' } })).toEqual({ code: 'failed' });
  });
});

describe('newestThatFit', () => {
  it('returns as many of the newest CA certificates as fit', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 1, max: 4_096 }), { maxLength: 100 }), (lengths) => {
        const all = lengths.map((length, at) => String(at).padEnd(length, 'x'));
        const selected = newestThatFit(all);
        expect(all.slice(all.length - selected.length)).toEqual(selected);
        expect(selected.join('').length).toBeLessThanOrEqual(MAX_AUTHORITIES_CHARS);
        const next = all.at(-selected.length - 1);
        if (selected.length < Math.min(all.length, 64))
          expect(selected.join('').length + next!.length).toBeGreaterThan(MAX_AUTHORITIES_CHARS);
      }),
    );
  });
});

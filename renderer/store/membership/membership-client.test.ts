import { describe, expect, it } from 'vitest';
import { DONE } from '#shared/contract/membership.ts';
import type { ErrorCode } from '#shared/contract/protocol.ts';
import { RequestFailure } from '../../net/transport.ts';
import { fakeTransport } from '../../test/support/fake-transport.ts';
import { createMembershipClient } from './membership-client.ts';

describe('MembershipClient', () => {
  it('sends the action and returns the response', async () => {
    const transport = fakeTransport();
    const answer = createMembershipClient(transport).manage({ action: 'approve', id: 'r-1' });
    expect(transport.requests[0]).toMatchObject({
      request: 'manage',
      params: { action: { action: 'approve', id: 'r-1' } },
    });
    transport.requests[0]!.resolve(DONE);
    expect(await answer).toEqual(DONE);
  });

  it('includes the selected operator', () => {
    const transport = fakeTransport();
    void createMembershipClient(transport, () => 'Ada').manage({ action: 'leave' });
    expect(transport.requests[0]).toMatchObject({ params: { operator: 'Ada' } });
  });

  it.each<[ErrorCode, string]>([
    ['unavailable', 'The shop cannot save changes right now. Try again later.'],
    ['unknownOutcome', 'The connection was lost. The change may or may not have been saved.'],
    ['badRequest', 'name: must not be empty'],
  ])('turns a %s failure into a message', async (code, message) => {
    const transport = fakeTransport();
    const answer = createMembershipClient(transport).manage({ action: 'leave' });
    transport.requests[0]!.reject(new RequestFailure(code, 'name: must not be empty'));
    expect(await answer).toMatchObject({ ok: false, code, message });
  });
});

import { describe, expect, it } from 'vitest';
import type { Member } from '#shared/contract/health.ts';
import { formatStatus } from './status.ts';

const at = (port: number) => ({ host: '127.0.0.1', port });

describe('formatStatus', () => {
  it('shows the leader and which workstations are online', () => {
    expect(
      formatStatus({
        success: true,
        leader: { ...at(5101), node_id: 'w2' },
        peers: [
          { ...at(5100), status: 'dead' },
          { ...at(5101), status: 'alive' },
        ],
      }),
    ).toBe(
      [
        '1 of 2 workstations online. The leader is w2. Accepting changes.',
        '',
        'WORKSTATION     STATUS',
        '127.0.0.1:5100  offline',
        '127.0.0.1:5101  online, leader',
        '',
      ].join('\n'),
    );
  });

  it('reports read-only without a leader', () => {
    expect(formatStatus({ success: true, leader: null, peers: [{ ...at(5100), status: 'alive' }] })).toMatch(
      /^1 of 1 workstation online\. No leader: read-only/,
    );
  });

  describe('with membership details', () => {
    const peers = Array.from({ length: 3 }, () => ({ ...at(5100), status: 'alive' }) as const);
    const member = (name: string, fields: Partial<Member> = {}): Member => ({
      id: name.toLowerCase(),
      name,
      self: false,
      voter: true,
      leader: false,
      reachable: true,
      http: at(5100),
      peerAddress: null,
      lag: 0,
      pinned: false,
      leaving: false,
      diskStalled: false,
      ...fields,
    });

    it('shows names instead of addresses', () => {
      const members = [member('Office'), member('Laser', { leader: true }), member('CNC')];
      const status = { success: true, leader: { ...at(5100), node_id: 'laser' }, peers } as const;
      expect(formatStatus(status, { mode: 'healthy', members, waitingFor: null })).toBe(
        [
          '3 of 3 workstations online. The leader is Laser. Accepting changes.',
          '',
          'WORKSTATION  STATUS',
          'Office       online',
          'Laser        online, leader',
          'CNC          online',
          '',
        ].join('\n'),
      );
    });

    it('does not ask for a majority that is already online', () => {
      const members = [member('Office'), member('Laser', { reachable: false }), member('CNC')];
      const known = { mode: 'readOnly', members, waitingFor: null } as const;
      expect(formatStatus({ success: true, leader: null, peers }, known)).toMatch(
        /^2 of 3 workstations online\. Cannot reach a leader\. If this continues, check the network\./,
      );
    });
  });

  it('reports a workstation without a shop', () => {
    expect(formatStatus({ success: true, leader: null, peers: [] })).toBe(
      'This workstation is not in a shop yet.\n',
    );
  });
});

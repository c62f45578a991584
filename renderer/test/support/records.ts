/** Builders for records and health, so that tests specify only the relevant fields. */
import type { Health, Member } from '#shared/contract/health.ts';
import type { Filament, JobView, Print, Printer, Spool } from '#shared/domain/model.ts';
import { makeRecord } from '#shared/domain/testing/records.ts';

export function aPrinter(fields: Partial<Printer> = {}): Printer {
  const rest = { maker: 'Prusa', model: 'MK4S', note: '', print: null, openJobs: 0, retired: false };
  return makeRecord('printers', { id: 'MK4S-1', createdAt: 1_000, ...rest, ...fields });
}

export function aFilament(fields: Partial<Filament> = {}): Filament {
  const rest = { material: 'PLA', colour: 'Galaxy Black', hex: null, spools: 0, retired: false } as const;
  return makeRecord('filaments', { id: 'F-0001', maker: 'Prusament', createdAt: 1_000, ...rest, ...fields });
}

export function aSpool(fields: Partial<Spool> = {}): Spool {
  const amounts = { totalMg: 1_000_000, remainingMg: 800_000, reservedMg: 0, printingMg: 0 };
  return makeRecord('spools', {
    id: 'S-0001',
    filament: 'F-0001',
    note: '',
    retired: false,
    createdAt: 1_000,
    ...amounts,
    ...fields,
  });
}

export function aJob(fields: Partial<JobView> = {}): JobView {
  return makeRecord('jobs', {
    id: 'J-0001',
    printer: 'MK4S-1',
    spool: 'S-0001',
    name: fields.file ?? 'bracket.gcode',
    file: 'bracket.gcode',
    weightMg: 100_000,
    note: '',
    status: 'Queued',
    print: null,
    createdAt: 1_000,
    completedAt: null,
    ...fields,
  });
}

export function aPrint(fields: Partial<Print> = {}): Print {
  const rest = { startedAt: 1_000, endedAt: null, outcome: 'running', usedMg: 0 } as const;
  return makeRecord('prints', {
    id: 'P-0001',
    job: 'J-0001',
    printer: 'MK4S-1',
    spool: 'S-0001',
    ...rest,
    ...fields,
  });
}

/** Builds a replica table. */
export function table<E extends Readonly<{ id: string }>>(...entities: readonly E[]): ReadonlyMap<string, E> {
  return new Map(entities.map((entity) => [entity.id, entity]));
}

export function aMember(fields: Partial<Member> = {}): Member {
  const rest = {
    self: false,
    voter: true,
    leader: false,
    reachable: true,
    http: null,
    peerAddress: null,
    lag: 0,
    pinned: false,
    leaving: false,
    diskStalled: false,
  };
  return { id: 'workstation-1', name: 'Office', ...rest, ...fields };
}

export function aHealth(fields: Partial<Health> = {}): Health {
  return {
    mode: 'healthy',
    shop: 'Demo shop',
    members: [
      aMember({ self: true }),
      aMember({ id: 'workstation-2', name: 'Workshop', leader: true }),
      aMember({ id: 'workstation-3', name: 'Laser-PC' }),
    ],
    mayFail: 1,
    waitingFor: null,
    conflict: false,
    staleMs: 0,
    onlyCopy: false,
    system: 'linux',
    awaitingRecords: false,
    warnings: [],
    membership: { requests: [], invitations: [], reasons: [] },
    unjoined: null,
    details: {
      node: 'workstation-1',
      clusterId: 'c0ffee00',
      role: 'follower',
      term: 3,
      leader: 'workstation-2',
      commitIndex: 9,
      appliedIndex: 9,
      lastIndex: 9,
      snapshotIndex: 0,
      digest: 'd1',
      damaged: false,
      drops: {},
      latency: { write: { medianMs: 3.2, worstMs: 12 }, disk: { medianMs: 0.4, worstMs: 2 }, delayMs: 4 },
      residentBytes: 120 * 1024 * 1024,
      waiting: { answer: 0, append: 0, disk: 0, apply: 0 },
      backlogs: { 'workstation-2': 0 },
    },
    ...fields,
  };
}

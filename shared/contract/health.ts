/** How the shop is, as every screen, tray and status call tells it. */
import { z } from 'zod';
import { CodedBeside } from './coded.ts';
import { Lobby, Membership } from './membership.ts';

/**
 * well: at least one voter may fail. degraded: writing works, but no further failure is survived.
 * alone: a shop of one workstation. readingOnly: nothing can be changed here, mostly for want of a majority. starting: not known yet.
 * noShop: nothing founded or joined here.
 */
export const Mode = z.enum(['well', 'degraded', 'alone', 'readingOnly', 'starting', 'noShop']);
export type Mode = z.infer<typeof Mode>;

export const Member = z.object({
  id: z.string(),
  name: z.string(),
  self: z.boolean(),
  voter: z.boolean(),
  leader: z.boolean(),
  reachable: z.boolean(),
  /** Where its console and REST answer; null when unknown. */
  http: z.object({ host: z.string(), port: z.number() }).nullable(),
  link: z.object({ host: z.string(), port: z.number() }).nullable(),
  /** Changes that it has yet to take in, as last heard; null when unknown. */
  lag: z.number().nullable(),
  /** It says that its disk does not answer. */
  diskHangs: z.boolean(),
  /** Somebody says that it is always on. */
  pinned: z.boolean(),
  /** It is on its way out of the shop. */
  leaving: z.boolean(),
});
export type Member = z.infer<typeof Member>;

/** Something about this workstation itself that somebody should read: `findingWords` of `health-words.ts` words it. */
export const Finding = z.discriminatedUnion('code', [
  /** Found damaged when it started. `what`: one sentence, in English; `trouble`: the same for any language. */
  z.object({ code: z.literal('records'), what: z.string(), trouble: CodedBeside }),
  /** Its ports for browsers, or for other machines, could not be had. `why`: a sentence, likewise. */
  z.object({ code: z.enum(['restOff', 'lanOff']), why: z.string(), trouble: CodedBeside }),
  /** No other workstation gets through to this port of it. */
  z.object({ code: z.literal('unreachable'), port: z.number() }),
  /** Its clock and that of a workstation of this name are so many milliseconds apart. */
  z.object({ code: z.literal('clock'), name: z.string(), ms: z.number() }),
  /** The programs there are older than this one's; or this one's is older than theirs. */
  z.object({ code: z.enum(['older', 'ownOlder']), names: z.array(z.string()) }),
  /** So little is left on the disk that holds its records. */
  z.object({ code: z.literal('diskLow'), freeBytes: z.number() }),
  /** That disk does not finish a write. */
  z.object({ code: z.literal('diskHangs') }),
  /** The same, seen from the rest: where. */
  z.object({ code: z.literal('disksHang'), names: z.array(z.string()) }),
  /** It takes in what the others write too slowly to answer changes of its own. */
  z.object({ code: z.literal('behind') }),
  /** The folder of its log was removed or moved while it runs. */
  z.object({ code: z.literal('folderGone') }),
  /** It holds changes that the rest of the shop has lost. */
  z.object({ code: z.literal('forked') }),
  /** The same, seen from the rest: who holds them. */
  z.object({ code: z.literal('lostChanges'), names: z.array(z.string()) }),
]);
export type Finding = z.infer<typeof Finding>;

/** How long something took in the last minute; null: it was not done. */
export const Times = z.object({ medianMs: z.number(), worstMs: z.number() }).nullable();
export type Times = z.infer<typeof Times>;

export const Health = z.object({
  mode: Mode,
  shop: z.string(),
  members: z.array(Member),
  /** How many more workstations may fail while writing goes on. */
  mayFail: z.number(),
  /** Names of those of whom this many must come back before writing goes on. */
  waitingFor: z.object({ count: z.number(), names: z.array(z.string()) }).nullable(),
  /** The workstations hold different records and nobody can tell whose are right: nothing can be changed until then. */
  contradicted: z.boolean(),
  /** Milliseconds since this workstation last knew itself up to date; 0 while it keeps up. */
  staleMs: z.number(),
  /** What somebody should read about this workstation itself: its disk, its ports, its clock. */
  findings: z.array(Finding),
  /** Who asks to be let in, and what is being changed; null without a shop. */
  membership: Membership.nullable(),
  /** What can be done without a shop; null in one. */
  lobby: Lobby.nullable(),
  /** Raft's words, shown under Details only. */
  details: z.object({
    node: z.string(),
    clusterId: z.string(),
    role: z.string(),
    term: z.number(),
    leader: z.string().nullable(),
    commitIndex: z.number(),
    appliedIndex: z.number(),
    lastIndex: z.number(),
    snapshotIndex: z.number(),
    digest: z.string(),
    damaged: z.boolean(),
    drops: z.record(z.string(), z.number()),
    /** How quick this workstation was in the last minute. */
    quickness: z.object({
      /** Changes that were asked for here, until they were answered. */
      write: Times,
      /** Writes to its disk, with their fdatasync. */
      disk: Times,
      /** For how long its event loop was kept from its work at most. */
      delayMs: z.number(),
    }),
    /** Memory that its program holds now; in the app without that of the window. */
    residentBytes: z.number(),
    /** How many changes, or entries, wait: to be answered, to be appended, for the disk, to be applied. */
    waiting: z.object({ answer: z.number(), append: z.number(), disk: z.number(), apply: z.number() }),
    /** Bytes that wait to be sent, by member. */
    backlogs: z.record(z.string(), z.number()),
  }),
});
export type Health = z.infer<typeof Health>;

/** Of a workstation that belongs to no shop: there is nothing to know. */
export const NO_SHOP: Health = {
  mode: 'noShop',
  shop: '',
  members: [],
  mayFail: 0,
  waitingFor: null,
  contradicted: false,
  staleMs: 0,
  findings: [],
  membership: null,
  lobby: null,
  details: {
    node: '',
    clusterId: '',
    role: 'none',
    term: 0,
    leader: null,
    commitIndex: 0,
    appliedIndex: 0,
    lastIndex: 0,
    snapshotIndex: 0,
    digest: '',
    damaged: false,
    drops: {},
    quickness: { write: null, disk: null, delayMs: 0 },
    residentBytes: 0,
    waiting: { answer: 0, append: 0, disk: 0, apply: 0 },
    backlogs: {},
  },
};

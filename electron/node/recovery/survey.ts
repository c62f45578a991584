/** Requests between survivors: for a report, and for a copy of the log. Answering them changes nothing. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { z } from 'zod';
import { Unavailable } from '../../api/workstation-interface.ts';
import type { Replica } from '../../cluster/replica/replica.ts';
import { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import type { Channel } from '../../cluster/transport/channel.ts';
import { LogEntry } from '../../cluster/transport/messages.ts';
import { Report } from './plan.ts';

const TIMEOUT_MS = 5_000;
const PAGE_BYTES = 256 * 1024;

/** Part of a text with one snapshot record (an array) or log entry (an object) per line. */
const Page: z.ZodType<Page> = z.object({ data: z.instanceof(Uint8Array), done: z.boolean() });
type Page = Readonly<{ data: Uint8Array; done: boolean }>;
type Log = ReturnType<Replica['copyLog']>;

export type SurveyPorts = Readonly<{
  report: () => Report | null;
  copyLog: () => Log;
  channel: Channel;
}>;

export class Survey {
  readonly #report: (member: string, params: null) => Promise<Report | null>;
  readonly #page: (member: string, isFirst: boolean) => Promise<Page | null>;

  constructor({ channel, report, copyLog }: SurveyPorts) {
    const timeoutMs = TIMEOUT_MS;
    this.#report = channel.defineRequest(
      'report',
      { params: z.null(), result: Report.nullable(), timeoutMs },
      report,
    );
    /** The rest of the log that each member is reading. */
    const readers = new Map<string, Generator<Page, undefined>>();
    this.#page = channel.defineRequest(
      'page',
      { params: z.boolean(), result: Page.nullable(), timeoutMs },
      (from, isFirst) => {
        if (isFirst) readers.set(from, pagesOf(copyLog()));
        const page = readers.get(from)?.next().value ?? null;
        if (page?.done) readers.delete(from);
        // Copying this node's own log must not block the event loop either.
        return nextTurn(page);
      },
    );
  }

  /** Resolves with null if the peer does not answer. */
  async reportOf(peer: string): Promise<Report | null> {
    const report = await this.#report(peer, null).catch(() => null);
    return report?.member.id === peer ? report : null;
  }

  /** Applies a member's whole log, committed or not, to a new state machine. Rejects with Unavailable or StateError. */
  async stateOf(member: string): Promise<StateMachine> {
    const machine = new StateMachine();
    const decoder = new TextDecoder();
    const entries: string[] = [];
    let rest = '';
    for (let first = true; ; first = false) {
      const page = await this.#page(member, first).catch(() => null);
      if (page === null) throw new Unavailable('the most complete records could not be copied');
      const lines = (rest + decoder.decode(page.data, { stream: true })).split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) {
        if (line.startsWith('[')) machine.restore(line);
        else entries.push(line);
      }
      if (page.done) break;
    }
    machine.finishRestore();
    for (const line of entries) machine.apply(LogEntry.parse(JSON.parse(line)));
    return machine;
  }
}

function* pagesOf(log: Log): Generator<Page, undefined> {
  if (log === null) return;
  let text = '';
  for (const lines of [log.records, log.entries.map((entry) => JSON.stringify(entry))]) {
    for (const line of lines) {
      text += `${line}\n`;
      if (text.length < PAGE_BYTES) continue;
      const bytes = Buffer.from(text);
      text = '';
      for (let at = 0; at < bytes.length; at += PAGE_BYTES)
        yield { data: bytes.subarray(at, at + PAGE_BYTES), done: false };
    }
  }
  yield { data: Buffer.from(text), done: true };
}

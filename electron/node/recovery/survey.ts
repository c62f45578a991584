/** Requests between survivors: for a report, and for a copy of the log. Answering them changes nothing. */
import { randomUUID } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { z } from 'zod';
import { Unavailable } from '../../api/workstation-interface.ts';
import type { Replica } from '../../cluster/replica/replica.ts';
import { StateMachine } from '../../cluster/replica/state-machine/state-machine.ts';
import { LogEntry } from '../../cluster/transport/messages.ts';
import { Report } from './plan.ts';

const TIMEOUT_MS = 5_000;
const PAGE_BYTES = 256 * 1024;

const id = z.string().max(64);
const Message = z.discriminatedUnion('type', [
  z.object({ type: z.literal('report'), id }),
  z.object({ type: z.literal('page'), id, first: z.boolean() }),
  z.object({ type: z.literal('answer'), id, value: z.unknown() }),
]);
type Message = z.output<typeof Message>;
type Request = Exclude<Message, { type: 'answer' }>;

/** Part of a text with one snapshot record (an array) or log entry (an object) per line. */
const Page = z.object({ data: z.instanceof(Uint8Array), done: z.boolean() });
type Page = Readonly<{ data: Uint8Array; done: boolean }>;
type Log = ReturnType<Replica['copyLog']>;

export type SurveyPorts = Readonly<{
  self: string;
  report: () => Report | null;
  copyLog: () => Log;
  send: (to: string, message: Message) => void;
}>;

export class Survey {
  readonly #ports: SurveyPorts;
  readonly #pending = new Map<string, (value: unknown) => void>();
  /** The rest of the log that each member is reading. */
  readonly #readers = new Map<string, Generator<Page, undefined>>();

  constructor(ports: SurveyPorts) {
    this.#ports = ports;
  }

  receive(from: string, value: unknown): void {
    const message = Message.safeParse(value).data;
    if (message?.type === 'answer') this.#pending.get(message.id)?.(message.value);
    else if (message)
      this.#ports.send(from, { type: 'answer', id: message.id, value: this.#answer(from, message) });
  }

  /** Resolves with null if the peer does not answer. */
  async reportOf(peer: string): Promise<Report | null> {
    const report = Report.safeParse(await this.#ask(peer, { type: 'report', id: randomUUID() })).data;
    return report?.member.id === peer ? report : null;
  }

  /** Applies a member's whole log, committed or not, to a new state machine. Rejects with Unavailable or StateError. */
  async stateOf(member: string): Promise<StateMachine> {
    const machine = new StateMachine();
    const decoder = new TextDecoder();
    const entries: string[] = [];
    let rest = '';
    for (let first = true; ; first = false) {
      const page = Page.safeParse(await this.#ask(member, { type: 'page', id: randomUUID(), first })).data;
      if (page === undefined) throw new Unavailable('the most complete records could not be copied');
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

  #ask(to: string, request: Request): Promise<unknown> {
    if (to === this.#ports.self) return nextTurn(this.#answer(to, request));
    return new Promise((resolve) => {
      const settle = (value: unknown) => {
        clearTimeout(timer);
        this.#pending.delete(request.id);
        resolve(value);
      };
      const timer = setTimeout(settle, TIMEOUT_MS, null).unref();
      this.#pending.set(request.id, settle);
      this.#ports.send(to, request);
    });
  }

  #answer(from: string, request: Request): Report | Page | null {
    if (request.type === 'report') return this.#ports.report();
    if (request.first) this.#readers.set(from, pagesOf(this.#ports.copyLog()));
    const page = this.#readers.get(from)?.next().value ?? null;
    if (page?.done) this.#readers.delete(from);
    return page;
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

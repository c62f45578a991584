/** Parses the arguments of a scenario command. */
import type { Configuration, Message, NodeId, Term } from '../../types.ts';

/** The scenario is invalid. `message` gives the line and the reason. */
export class ScenarioError extends Error {
  override readonly name = 'ScenarioError';
}

/** Selects messages by sender, recipient and type. Null matches any. */
export type MessageFilter = Readonly<{
  from: NodeId | null;
  to: NodeId | null;
  type: Message['type'] | null;
}>;

/** A record, so that the compiler checks that it is exhaustive. */
const TYPES: Readonly<Record<Message['type'], true>> = {
  preVote: true,
  preVoteReply: true,
  vote: true,
  voteReply: true,
  append: true,
  appendReply: true,
  appendReject: true,
  heartbeat: true,
  heartbeatReply: true,
  snapshotChunk: true,
  snapshotReply: true,
  timeoutNow: true,
  readIndex: true,
  readIndexReply: true,
};

const NODE = /^n[1-9]$/;
const PATH = /^(n[1-9]|\*)>(n[1-9]|\*)$/;
const ENTRY = /^(\d+)(?:\(([^)]*)\))?$/;

export class Arguments {
  readonly #words: string[];

  constructor(words: readonly string[]) {
    this.#words = [...words];
  }

  /** Consumes a required node id. */
  node(): NodeId {
    return parseNode(this.#words.shift() ?? '');
  }

  /** Consumes consecutive node ids. */
  nodes(): readonly NodeId[] {
    const names: NodeId[] = [];
    while (NODE.test(this.#words[0] ?? '')) names.push(this.node());
    return names;
  }

  /** Consumes an optional integer. */
  count(fallback: number): number {
    if (!/^\d+$/.test(this.#words[0] ?? '')) return fallback;
    return Number(this.#words.shift());
  }

  /** Consumes the next word, or returns null at the end. */
  word(): string | null {
    return this.#words.shift() ?? null;
  }

  /** Consumes an optional `FROM>TO` (each a node or `*`) and an optional message type. */
  messageFilter(): MessageFilter {
    const match = PATH.exec(this.#words[0] ?? '');
    if (match !== null) this.#words.shift();
    const named = (name: string | undefined) => (name === undefined || name === '*' ? null : name);
    const isType = Object.hasOwn(TYPES, this.#words[0] ?? '');
    const type = isType ? (this.word() as Message['type']) : null;
    return { from: named(match?.[1]), to: named(match?.[2]), type };
  }

  /** Consumes `name=value` at any position, or returns null if it is absent. */
  value(name: string): string | null {
    const at = this.#words.findIndex((word) => word.startsWith(`${name}=`));
    return at === -1 ? null : (this.#words.splice(at, 1)[0] ?? '').slice(name.length + 1);
  }

  /** Like `value`, for integers. */
  number(name: string): number | null {
    const value = this.value(name);
    if (value === null) return null;
    if (!/^\d{1,9}$/.test(value)) throw new ScenarioError(`${name}=${value}: expected a whole number`);
    return Number(value);
  }

  /** Consumes a flag at any position. */
  flag(name: string): boolean {
    const at = this.#words.indexOf(name);
    if (at !== -1) this.#words.splice(at, 1);
    return at !== -1;
  }

  /** Throws if any arguments remain. */
  end(): void {
    if (this.#words.length > 0) throw new ScenarioError(`“${this.#words.join(' ')}” is not a valid argument`);
  }
}

function parseNode(word: string): NodeId {
  if (!NODE.test(word)) throw new ScenarioError(`“${word}” is not a node id (n1 to n9)`);
  return word;
}

/** Parses a possibly empty list such as `n1,n2`. */
export const parseNodes = (text: string): readonly NodeId[] =>
  text === '' ? [] : text.split(',').map(parseNode);

/** Parses a log such as `1,1,2(n1+n2|n1;n3)`: one term per entry, with configurations in parentheses. */
export function parseLog(
  text: string,
): readonly Readonly<{ term: Term; configuration: Configuration | null }>[] {
  if (text === '') return [];
  return text.split(',').map((item) => {
    const match = ENTRY.exec(item);
    if (match === null) throw new ScenarioError(`“${item}” is not a valid log entry`);
    const [, term, members] = match;
    return { term: Number(term), configuration: members === undefined ? null : parseConfiguration(members) };
  });
}

/** Parses `VOTERS[|OUTGOING][;LEARNERS]`, with `+` between node ids. */
function parseConfiguration(text: string): Configuration {
  const [voting = '', learners = ''] = text.split(';');
  const [voters = '', outgoing = ''] = voting.split('|');
  const names = (list: string) => (list === '' ? [] : list.split('+').map(parseNode));
  return { voters: names(voters), outgoing: names(outgoing), learners: names(learners) };
}

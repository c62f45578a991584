/** Finds a recorded connection's answer to a request, whether or not the driver asks as it did then. */
import type { RecordedLine } from '../../drivers/testing/recordings.ts';

export type Json = Record<string, unknown>;
export const asObject = (value: unknown): Json =>
  typeof value === 'object' && value !== null ? (value as Json) : {};

/** A line, and what it answers: an HTTP request's method and path, or a JSON-RPC method. */
export type Step = Readonly<{ line: RecordedLine; key: string | null }>;

export function httpKey(method = '', path = ''): string {
  const [route = '', query] = path.split('?');
  // A key is not in the recording.
  const parameters = [...new URLSearchParams(query)].filter(([name]) => !/token/i.test(name));
  return `${method} ${decodeURIComponent(route)} ${new URLSearchParams(parameters).toString()}`;
}

export class Script {
  readonly steps: readonly Step[];
  /** The step that is being played. */
  position = 0;
  /** If false, requests get the answers that they got before. */
  advances = true;
  readonly asked = new Set<string>();
  readonly used = new Set<number>();

  constructor(lines: readonly RecordedLine[]) {
    const methods = new Map<unknown, string>();
    const steps = lines.map((line): Step => {
      if (line.request) return { line, key: httpKey(line.request.method, line.request.path) };
      const { id, method } = asObject(line.message);
      if (line.ws === 'sent' && typeof method === 'string') methods.set(id, method);
      return { line, key: (line.ws === 'received' && method === undefined && methods.get(id)) || null };
    });
    // The password is not in the recording, so a challenge that was met is left out.
    const accepted = new Set(steps.flatMap(({ line, key }) => (line.status === 401 ? [] : key)));
    this.steps = steps.filter(({ line, key }) => line.status !== 401 || !accepted.has(key));
  }

  /** Prefers an answer in the current round of polling, then the latest before it, and then any. */
  answer(key: string): RecordedLine | undefined {
    this.asked.add(key);
    const round = new Set<string>();
    for (let index = this.position; this.advances && index < this.steps.length; index++) {
      const { line, key: other } = this.steps[index] as Step;
      if (other === key && !this.used.has(index)) {
        this.used.add(index);
        return line;
      }
      if (line.note !== undefined || (other !== null && round.has(other))) break;
      if (other !== null) round.add(other);
    }
    const isPast = (index: number) => index < this.position || this.used.has(index);
    const latest = this.steps.findLast((step, index) => step.key === key && isPast(index));
    return (latest ?? this.steps.find((step) => step.key === key))?.line;
  }
}

/** A test client for `/api/v2/events` that can pause, disconnect and resume from an event ID. */
import { type ClientRequest, type IncomingMessage, request } from 'node:http';

export type ReceivedEvent = Readonly<{ event: string; id: string; data: string }>;

export class EventClient {
  readonly events: ReceivedEvent[] = [];
  readonly comments: string[] = [];
  status = 0;
  body = '';
  headers: IncomingMessage['headers'] = {};
  /** True if the stream ended cleanly, false if it was aborted, null while it is open. */
  ended: boolean | null = null;
  lastId: string;
  pauseAtHead = false;
  readonly #request: ClientRequest;
  #response: IncomingMessage | null = null;
  #buffer = '';

  constructor(port: number, path = '/api/v2/events', lastId = '', headers: Record<string, string> = {}) {
    this.lastId = lastId;
    const resumed = lastId === '' ? {} : { 'last-event-id': lastId };
    this.#request = request({
      host: '127.0.0.1',
      port,
      path,
      agent: false,
      headers: { ...headers, ...resumed },
    });
    this.#request.on('response', (response) => this.#onResponse(response));
    this.#request.on('error', () => (this.ended ??= false));
    this.#request.end();
  }

  /** Returns the parsed data of all events of a type. */
  data<T>(event: string): T[] {
    return this.events
      .filter((received) => received.event === event)
      .map(({ data }) => JSON.parse(data) as T);
  }

  /** Stops reading from the socket. */
  pause(): void {
    this.#response?.pause();
    this.#response?.socket.pause();
  }
  resume(): void {
    this.#response?.socket.resume();
    this.#response?.resume();
  }

  close(): void {
    this.#request.destroy();
  }

  #onResponse(response: IncomingMessage): void {
    this.#response = response;
    this.status = response.statusCode ?? 0;
    this.headers = response.headers;
    response.setEncoding('utf8');
    response.on('data', (text: string) => this.#read(text));
    response.on('error', () => undefined);
    response.on('close', () => (this.ended = response.complete));
    if (this.pauseAtHead) this.pause();
  }

  #read(text: string): void {
    this.body += this.status === 200 ? '' : text;
    const parts = (this.#buffer + text).split('\n\n');
    this.#buffer = parts.pop() ?? '';
    for (const part of parts) this.#dispatch(part.split('\n'));
  }

  /** Per the specification, an ID applies even without data. */
  #dispatch(lines: readonly string[]): void {
    let event = 'message';
    let data = '';
    for (const line of lines) {
      if (line.startsWith(':')) this.comments.push(line);
      const [, field = '', value = ''] = /^(\w+): ?(.*)$/.exec(line) ?? [];
      if (field === 'id') this.lastId = value;
      if (field === 'event') event = value;
      if (field === 'data') data = value;
    }
    if (data !== '') this.events.push({ event, id: this.lastId, data });
  }
}

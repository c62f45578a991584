/** A minimal state machine that records the commands and the configuration. */
import type { Configuration, Entry, Index } from '../types.ts';
import { ensure } from './violation.ts';

export type Applied = Readonly<{ index: Index; data: string }>;

export class SimStateMachine {
  index: Index = 0;
  readonly commands: Applied[] = [];
  /** The configuration at `index`. */
  configuration: Configuration;

  /** @param configuration the initial configuration */
  constructor(configuration: Configuration) {
    this.configuration = configuration;
  }

  apply({ index, payload }: Entry): void {
    ensure(index === this.index + 1, () => `applied ${index} after ${this.index}`);
    this.index = index;
    if (payload.kind === 'command') this.commands.push({ index, data: payload.data });
    if (payload.kind === 'configuration') this.configuration = payload.configuration;
  }

  /** Encodes differently on each node, so that a mix of two snapshots fails the checksum. */
  encode(by: string): Uint8Array {
    const { index, commands, configuration } = this;
    const text = JSON.stringify({ by: by.repeat(3), index, commands, configuration });
    return new TextEncoder().encode(`${checksum(text)} ${text}`);
  }

  /** Returns null if the checksum does not match. */
  static decode(bytes: Uint8Array): SimStateMachine | null {
    const encoded = new TextDecoder().decode(bytes);
    const text = encoded.slice(encoded.indexOf(' ') + 1);
    if (encoded.slice(0, encoded.indexOf(' ')) !== checksum(text)) return null;
    const { index, commands, configuration } = JSON.parse(text) as Pick<
      SimStateMachine,
      'index' | 'commands' | 'configuration'
    >;
    const machine = new SimStateMachine(configuration);
    machine.index = index;
    machine.commands.push(...commands);
    return machine;
  }
}

/** FNV-1a. */
function checksum(text: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return (hash >>> 0).toString(16);
}

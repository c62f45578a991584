/** A simulated node: a core with a disk, a state machine and a driver that executes its effects. */
import { isMember } from '../configuration.ts';
import { createCore } from '../core.ts';
import type { Core, CoreOptions, CoreView, Effect, Input, NodeId } from '../types.ts';
import type { Checker } from './checker.ts';
import type { Clients } from './clients.ts';
import { SimDisk } from './disk.ts';
import { SimStateMachine } from './state-machine.ts';
import { LogMirror } from './log-mirror.ts';
import type { SimNetwork } from './network.ts';
import { ensure, Violation } from './violation.ts';

export type NodeSettings = Omit<CoreOptions, 'id' | 'restored'> & Readonly<{ chunkBytes: number }>;
export type World = Readonly<{
  network: SimNetwork;
  checker: Checker;
  clients: Clients;
  /** Called with each effect before it is executed. */
  observe?: ((node: SimNode, effect: Effect) => void) | undefined;
}>;

export class SimNode {
  readonly id: NodeId;
  readonly disk: SimDisk;
  machine: SimStateMachine;
  mirror: LogMirror;
  startCount = 0;
  readonly #settings: NodeSettings;
  readonly #world: World;
  #core: Core | null = null;
  #view: CoreView;
  #before: CoreView;
  /** Index of the last snapshot requested. */
  #lastSnapshotIndex = 0;

  constructor(id: NodeId, settings: NodeSettings, world: World, disk = new SimDisk()) {
    this.id = id;
    this.disk = disk;
    this.#settings = settings;
    this.#world = world;
    this.machine = new SimStateMachine(settings.fallbackConfiguration);
    [this.#view, this.mirror] = this.#boot();
    this.#before = this.#view;
  }

  get up(): boolean {
    return this.#core !== null;
  }
  /** The view after the last step, which remains available after a crash. */
  get view(): CoreView {
    return this.#view;
  }
  /** The view at the start of the current step. */
  get before(): CoreView {
    return this.#before;
  }
  get batchableTicks(): number {
    return this.#core?.batchableTicks() ?? 1;
  }
  get isLeader(): boolean {
    return this.up && this.#view.role === 'leader';
  }

  step(input: Input): void {
    if (this.#core === null) return;
    const effects = this.#core.step(input);
    this.#before = this.#view;
    this.#view = this.#core.view();
    for (const effect of effects) this.#execute(effect);
    this.#world.checker.stepped(this);
  }

  /** Queues a snapshot of the applied state. It becomes durable later. */
  compact(): void {
    const { index } = this.machine;
    const term = this.mirror.termAt(index);
    if (!this.up || term === null || index <= this.#lastSnapshotIndex) return;
    this.#lastSnapshotIndex = index;
    const meta = { index, term, configuration: this.machine.configuration };
    this.disk.pushSnapshot({ kind: 'own', meta, data: this.machine.encode(this.id) });
  }

  sync(writes = Infinity): void {
    const done = this.disk.sync(writes);
    if (done !== null) this.step(done);
  }

  syncSnapshot(): void {
    const done = this.disk.syncSnapshot();
    if (done !== null) this.step(done);
  }

  /** Stops the process. The caller decides what happens to unsynced writes. */
  stop(): void {
    this.#core = null;
    this.#world.clients.onNodeStopped(this.id);
  }

  start(): void {
    if (!this.up) [this.#view, this.mirror] = this.#boot();
  }

  #boot(): [CoreView, LogMirror] {
    const restored = this.disk.restored();
    this.#core = createCore({ ...this.#settings, id: this.id, restored });
    this.startCount += 1;
    this.machine = this.#loadSnapshot();
    this.#lastSnapshotIndex = this.machine.index;
    const view = this.#core.view();
    return [view, new LogMirror(restored, view.lastIndex)];
  }

  #loadSnapshot(): SimStateMachine {
    const { snapshot } = this.disk;
    if (snapshot === null) return new SimStateMachine(this.#settings.fallbackConfiguration);
    const machine = SimStateMachine.decode(snapshot.data);
    if (machine === null) throw new Violation(`${this.id} installed a corrupt snapshot`);
    this.#world.checker.restored(this, machine);
    return machine;
  }

  #execute(effect: Effect): void {
    const { network, checker, clients, observe } = this.#world;
    observe?.(this, effect);
    switch (effect.type) {
      case 'persist':
        this.mirror.apply(effect);
        checker.appended(this, effect);
        return this.disk.push(effect);
      case 'send':
        checker.sent(this, effect.message, effect.to);
        return network.send({ from: this.id, to: effect.to, message: effect.message });
      case 'apply':
        for (const entry of effect.entries) {
          this.machine.apply(entry);
          checker.applied(this, entry);
          clients.applied(entry);
        }
        return;
      case 'restore':
        this.mirror.restore(effect.snapshot);
        this.machine = this.#loadSnapshot();
        return ensure(
          this.machine.index >= effect.snapshot.index,
          () => `${this.id} restored an outdated snapshot`,
        );
      case 'sendSnapshotChunk': {
        const { to, term, snapshot, offset } = effect;
        const chunk = this.disk.chunk(snapshot, offset, this.#settings.chunkBytes);
        if (chunk === null) return;
        const message = { type: 'snapshotChunk' as const, term, snapshot, offset, ...chunk };
        return network.send({ from: this.id, to, message });
      }
      case 'storeSnapshotChunk': {
        const { snapshot: meta, offset, data, done } = effect;
        return this.disk.pushSnapshot({ kind: 'chunk', meta, offset, data, done });
      }
      case 'healed':
        this.disk.damaged = false;
        return;
      case 'dropped':
        // Late replies from a removed member are expected.
        if (effect.reason === 'not a member' && !isMember(this.#view.configuration, effect.from)) return;
        throw new Violation(`${this.id} dropped a message of ${effect.from}: ${effect.reason}`);
      case 'contradicted':
        throw new Violation(`the leader of ${this.id} lacks a committed entry`);
      case 'leadership':
        return;
      case 'proposed':
      case 'notProposed':
      case 'readable':
      case 'notReadable':
        return clients.onResponse(this.id, effect);
    }
  }
}

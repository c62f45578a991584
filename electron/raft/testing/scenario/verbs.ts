/** The commands of the scenario language, each with its usage, description and implementation. */
import { type Arguments, logOf, nodesOf, ScenarioError } from './arguments.ts';
import { showNode, showPacket } from './show.ts';
import type { ScenarioWorld } from './world.ts';

export type Verb = Readonly<{
  usage: string;
  does: string;
  run: (world: ScenarioWorld, given: Arguments) => void;
}>;

/** Maps the settings of `nodes` to core options. */
const SETTINGS = {
  election: 'electionTicks',
  heartbeat: 'heartbeatTicks',
  window: 'maxInflightAppends',
  windowBytes: 'maxInflightBytes',
  appendBytes: 'maxAppendBytes',
  uncommittedBytes: 'maxUncommittedBytes',
  keep: 'keepBehindSnapshot',
  chunk: 'chunkBytes',
  stall: 'stalledDiskTicks',
} as const;

/** Ticks a node until it campaigns, for at most two election timeouts. */
function campaign(world: ScenarioWorld, given: Arguments): void {
  const node = world.node(given.node());
  const asks = () => node.view.role !== 'follower';
  for (let left = 2 * world.cluster.electionTicks; left > 0 && !asks(); left--) world.cluster.tick(node.id);
  if (!asks()) world.lines.push(`${node.id} does not ask`);
}

export const VERBS: Readonly<Record<string, Verb>> = {
  nodes: {
    usage:
      'nodes VOTERS [LEARNERS] [election=10] [heartbeat=2] [window=8] [windowBytes=N] [appendBytes=N] [uncommittedBytes=N] [keep=3] [chunk=100] [stall=30]',
    does: 'Must come first. Creates the voters, then the learners, named n1, n2, … Times are in ticks.',
    run: (world, given) => {
      const entries = Object.entries(SETTINGS).flatMap(([name, option]) => {
        const value = given.number(name);
        return value === null ? [] : [[option, value] as const];
      });
      const size = given.count(0);
      if (size === 0) throw new ScenarioError('expected the number of voters');
      world.found({ size, learners: given.count(0), ...Object.fromEntries(entries) });
    },
  },
  disk: {
    usage: 'disk NODE [term=N] [vote=NODE] [log=TERM,TERM,…] [commit=N] [damaged]',
    does: 'Sets the initial disk contents. Entries are given by term, as in log=1,1,2; a configuration entry is 2(VOTERS), 2(VOTERS;LEARNERS) or, joint, 2(VOTERS|OUTGOING), with + between names, as in 2(n1+n2).',
    run: (world, given) => {
      const id = given.node();
      const log = logOf(given.value('log') ?? '');
      const vote = given.value('vote');
      world.write(id, {
        term: given.number('term') ?? log.at(-1)?.term ?? 0,
        vote: vote === null ? null : (nodesOf(vote)[0] ?? null),
        commit: given.number('commit') ?? 0,
        log,
        damaged: given.flag('damaged'),
      });
    },
  },
  tick: {
    usage: 'tick NODE… [TICKS]',
    does: 'Advances only these nodes by TICKS (default 1).',
    run: (world, given) => {
      const ids = given.nodes();
      for (let left = given.count(1); left > 0; left--)
        world.cluster.tick(...ids.map((id) => world.node(id).id));
    },
  },
  run: {
    usage: 'run TICKS [NODE…]',
    does: 'Repeats TICKS times: tick these nodes (default all), then `settle`.',
    run: (world, given) => {
      const ticks = given.count(1);
      const named = given.nodes().map((id) => world.node(id).id);
      for (let left = ticks; left > 0; left--) {
        world.cluster.tick(...(named.length === 0 ? world.cluster.nodes.map(({ id }) => id) : named));
        world.settle();
      }
    },
  },
  campaign: {
    usage: 'campaign NODE',
    does: 'Ticks a follower until it campaigns.',
    run: campaign,
  },
  elect: {
    usage: 'elect NODE',
    does: '`campaign`, then `settle`.',
    run: (world, given) => {
      campaign(world, given);
      world.settle();
    },
  },
  propose: {
    usage: 'propose NODE TEXT…',
    does: 'Proposes the commands as one batch. Each TEXT must be unique in the scenario.',
    run: (world, given) => {
      const { id } = world.node(given.node());
      const texts: string[] = [];
      for (let text = given.word(); text !== null; text = given.word()) texts.push(text);
      if (texts.length === 0) throw new ScenarioError('expected at least one command');
      world.call(texts.join(' '));
      world.cluster.submit(id, texts);
    },
  },
  read: {
    usage: 'read NODE [NAME]',
    does: 'Requests a linearizable read. NAME labels it in the output.',
    run: (world, given) => {
      const { id } = world.node(given.node());
      world.call(given.word() ?? 'the read');
      world.cluster.read(id);
    },
  },
  change: {
    usage: 'change NODE voters=A,B,… [learners=C,…] [basedOn=INDEX]',
    does: 'Requests a membership change based on the configuration at INDEX (default the latest).',
    run: (world, given) => {
      const { id } = world.node(given.node());
      const voters = nodesOf(given.value('voters') ?? '');
      const learners = nodesOf(given.value('learners') ?? '');
      const basedOn = given.number('basedOn');
      world.call(`the change to ${voters.join(' ')}`);
      world.cluster.reconfigure(id, { voters, learners, ...(basedOn === null ? {} : { basedOn }) });
    },
  },
  transfer: {
    usage: 'transfer NODE TO',
    does: 'Transfers leadership to TO.',
    run: (world, given) => {
      const { id } = world.node(given.node());
      world.cluster.transfer(id, world.node(given.node()).id);
    },
  },
  stepDown: {
    usage: 'stepDown NODE',
    does: 'Tells the node that it is about to be suspended.',
    run: (world, given) => world.node(given.node()).step({ type: 'stepDown' }),
  },
  listen: {
    usage: 'listen NODE',
    does: 'Tells the node that it has just resumed.',
    run: (world, given) => world.node(given.node()).step({ type: 'listen' }),
  },
  compact: {
    usage: 'compact NODE',
    does: 'Takes a snapshot of the applied state; `sync` or `settle` makes it durable.',
    run: (world, given) => world.node(given.node()).compact(),
  },
  join: {
    usage: 'join',
    does: 'Starts a new node with an empty disk, outside the configuration.',
    run: (world) => world.lines.push(`${world.cluster.join().id} is on`),
  },
  deliver: {
    usage: 'deliver [FROM>TO] [TYPE] [COUNT]',
    does: 'Delivers COUNT (default all) matching in-flight messages, oldest first, even if held. FROM and TO are nodes or *.',
    run: (world, given) => {
      const meant = world.meant(given.path());
      const count = given.count(meant.length);
      for (const packet of meant.slice(0, count)) world.deliver(packet);
      if (meant.length === 0) world.lines.push('nothing to deliver');
    },
  },
  drop: {
    usage: 'drop [FROM>TO] [TYPE]',
    does: 'Drops matching in-flight messages.',
    run: (world, given) => {
      const meant = new Set(world.meant(given.path()));
      world.cluster.network.lose((packet) => meant.has(packet));
      if (meant.size === 0) world.lines.push('nothing to drop');
    },
  },
  duplicate: {
    usage: 'duplicate [FROM>TO] [TYPE]',
    does: 'Duplicates matching in-flight messages. The copies are queued last.',
    run: (world, given) => {
      const meant = world.meant(given.path());
      for (const packet of meant) world.cluster.network.send({ ...packet });
      if (meant.length === 0) world.lines.push('nothing to duplicate');
    },
  },
  hold: {
    usage: 'hold [FROM>TO] [TYPE]',
    does: '`settle` stops delivering matching messages.',
    run: (world, given) => void world.held.push(given.path()),
  },
  release: {
    usage: 'release',
    does: 'Releases all held messages.',
    run: (world) => void world.held.splice(0),
  },
  cut: {
    usage: 'cut FROM>TO',
    does: 'Drops all future messages in this direction. FROM and TO are nodes or *.',
    run: (world, given) => {
      const { from, to } = given.path();
      for (const one of world.cluster.nodes)
        for (const other of world.cluster.nodes)
          if (one !== other && (from ?? one.id) === one.id && (to ?? other.id) === other.id)
            world.cluster.network.cut(one.id, other.id);
    },
  },
  mend: {
    usage: 'mend',
    does: 'Restores all cut links.',
    run: (world) => world.cluster.network.mend(),
  },
  disconnect: {
    usage: 'disconnect NODE NODE',
    does: 'Closes the connection: both nodes are notified and its in-flight messages are lost.',
    run: (world, given) => world.cluster.disconnect(world.node(given.node()).id, world.node(given.node()).id),
  },
  holdDisk: {
    usage: 'holdDisk NODE',
    does: '`settle` stops syncing this disk.',
    run: (world, given) => void world.heldDisks.add(world.node(given.node()).id),
  },
  releaseDisk: {
    usage: 'releaseDisk NODE',
    does: 'Releases a held disk.',
    run: (world, given) => void world.heldDisks.delete(world.node(given.node()).id),
  },
  sync: {
    usage: 'sync NODE [WRITES]',
    does: 'Completes the oldest WRITES (default all), even if the disk is held.',
    run: (world, given) => {
      const node = world.node(given.node());
      node.sync(given.count(Infinity));
      node.syncSnapshot();
    },
  },
  crash: {
    usage: 'crash NODE [kept=WRITES]',
    does: 'Cuts the power and closes all connections. The oldest WRITES unsynced writes survive (default none).',
    run: (world, given) => {
      const { id } = world.node(given.node());
      world.cluster.crash(id, given.number('kept') ?? 0);
    },
  },
  wipe: {
    usage: 'wipe NODE',
    does: 'Crashes the node and erases its disk.',
    run: (world, given) => {
      const node = world.node(given.node());
      world.cluster.crash(node.id);
      node.disk.wipe();
    },
  },
  restart: {
    usage: 'restart NODE',
    does: 'Restarts the node from its disk.',
    run: (world, given) => world.node(given.node()).start(),
  },
  settle: {
    usage: 'settle',
    does: 'Delivers messages and completes writes, oldest first, until only held ones remain. No time passes.',
    run: (world) => world.settle(),
  },
  state: {
    usage: 'state [NODE…]',
    does: 'Prints these nodes (default all).',
    run: (world, given) => {
      const named = given.nodes();
      const nodes = named.length === 0 ? world.cluster.nodes : named.map((id) => world.node(id));
      world.lines.push(...nodes.map(showNode));
    },
  },
  messages: {
    usage: 'messages [FROM>TO] [TYPE]',
    does: 'Prints matching in-flight messages.',
    run: (world, given) => {
      const meant = world.meant(given.path());
      world.lines.push(...(meant.length === 0 ? ['none'] : meant.map(showPacket)));
    },
  },
};

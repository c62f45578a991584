/** The commands of the scenario language, each with its usage, description and implementation. */
import { type Arguments, parseLog, parseNodes, ScenarioError } from './arguments.ts';
import { formatNode, formatPacket } from './format.ts';
import type { ScenarioWorld } from './world.ts';

export type Verb = Readonly<{
  usage: string;
  description: string;
  run: (world: ScenarioWorld, args: Arguments) => void;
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
function campaign(world: ScenarioWorld, args: Arguments): void {
  const node = world.node(args.node());
  const isCampaigning = () => node.view.role !== 'follower';
  for (let left = 2 * world.cluster.electionTicks; left > 0 && !isCampaigning(); left--)
    world.cluster.tick(node.id);
  if (!isCampaigning()) world.lines.push(`${node.id} does not ask`);
}

export const VERBS: Readonly<Record<string, Verb>> = {
  nodes: {
    usage:
      'nodes VOTERS [LEARNERS] [election=10] [heartbeat=2] [window=8] [windowBytes=N] [appendBytes=N] [uncommittedBytes=N] [keep=3] [chunk=100] [stall=30]',
    description:
      'Must come first. Creates the voters, then the learners, named n1, n2, … Times are in ticks.',
    run: (world, args) => {
      const entries = Object.entries(SETTINGS).flatMap(([name, option]) => {
        const value = args.number(name);
        return value === null ? [] : [[option, value] as const];
      });
      const size = args.count(0);
      if (size === 0) throw new ScenarioError('expected the number of voters');
      world.configure({ size, learners: args.count(0), ...Object.fromEntries(entries) });
    },
  },
  disk: {
    usage: 'disk NODE [term=N] [vote=NODE] [log=TERM,TERM,…] [commit=N] [damaged]',
    description:
      'Sets the initial disk contents. Entries are given by term, as in log=1,1,2; a configuration entry is 2(VOTERS), 2(VOTERS;LEARNERS) or, joint, 2(VOTERS|OUTGOING), with + between names, as in 2(n1+n2).',
    run: (world, args) => {
      const id = args.node();
      const log = parseLog(args.value('log') ?? '');
      const vote = args.value('vote');
      world.setDisk(id, {
        term: args.number('term') ?? log.at(-1)?.term ?? 0,
        vote: vote === null ? null : (parseNodes(vote)[0] ?? null),
        commit: args.number('commit') ?? 0,
        log,
        damaged: args.flag('damaged'),
      });
    },
  },
  tick: {
    usage: 'tick NODE… [TICKS]',
    description: 'Advances only these nodes by TICKS (default 1).',
    run: (world, args) => {
      const ids = args.nodes();
      for (let left = args.count(1); left > 0; left--)
        world.cluster.tick(...ids.map((id) => world.node(id).id));
    },
  },
  run: {
    usage: 'run TICKS [NODE…]',
    description: 'Repeats TICKS times: tick these nodes (default all), then `settle`.',
    run: (world, args) => {
      const ticks = args.count(1);
      const named = args.nodes().map((id) => world.node(id).id);
      for (let left = ticks; left > 0; left--) {
        world.cluster.tick(...(named.length === 0 ? world.cluster.nodes.map(({ id }) => id) : named));
        world.settle();
      }
    },
  },
  campaign: {
    usage: 'campaign NODE',
    description: 'Ticks a follower until it campaigns.',
    run: campaign,
  },
  elect: {
    usage: 'elect NODE',
    description: '`campaign`, then `settle`.',
    run: (world, args) => {
      campaign(world, args);
      world.settle();
    },
  },
  propose: {
    usage: 'propose NODE TEXT…',
    description: 'Proposes the commands as one batch. Each TEXT must be unique in the scenario.',
    run: (world, args) => {
      const { id } = world.node(args.node());
      const texts: string[] = [];
      for (let text = args.word(); text !== null; text = args.word()) texts.push(text);
      if (texts.length === 0) throw new ScenarioError('expected at least one command');
      world.labelNextRequest(texts.join(' '));
      world.cluster.submit(id, texts);
    },
  },
  read: {
    usage: 'read NODE [NAME]',
    description: 'Requests a linearizable read. NAME labels it in the output.',
    run: (world, args) => {
      const { id } = world.node(args.node());
      world.labelNextRequest(args.word() ?? 'the read');
      world.cluster.read(id);
    },
  },
  change: {
    usage: 'change NODE voters=A,B,… [learners=C,…] [basedOn=INDEX]',
    description: 'Requests a membership change based on the configuration at INDEX (default the latest).',
    run: (world, args) => {
      const { id } = world.node(args.node());
      const voters = parseNodes(args.value('voters') ?? '');
      const learners = parseNodes(args.value('learners') ?? '');
      const basedOn = args.number('basedOn');
      world.labelNextRequest(`the change to ${voters.join(' ')}`);
      world.cluster.reconfigure(id, { voters, learners, ...(basedOn === null ? {} : { basedOn }) });
    },
  },
  transfer: {
    usage: 'transfer NODE TO',
    description: 'Transfers leadership to TO.',
    run: (world, args) => {
      const { id } = world.node(args.node());
      world.cluster.transfer(id, world.node(args.node()).id);
    },
  },
  stepDown: {
    usage: 'stepDown NODE',
    description: 'Tells the node that it is about to be suspended.',
    run: (world, args) => world.node(args.node()).step({ type: 'stepDown' }),
  },
  listen: {
    usage: 'listen NODE',
    description: 'Tells the node that it has just resumed.',
    run: (world, args) => world.node(args.node()).step({ type: 'listen' }),
  },
  compact: {
    usage: 'compact NODE',
    description: 'Takes a snapshot of the applied state; `sync` or `settle` makes it durable.',
    run: (world, args) => world.node(args.node()).compact(),
  },
  join: {
    usage: 'join',
    description: 'Starts a new node with an empty disk, outside the configuration.',
    run: (world) => world.lines.push(`${world.cluster.join().id} is on`),
  },
  deliver: {
    usage: 'deliver [FROM>TO] [TYPE] [COUNT]',
    description:
      'Delivers COUNT (default all) matching in-flight messages, oldest first, even if held. FROM and TO are nodes or *.',
    run: (world, args) => {
      const packets = world.matchingPackets(args.messageFilter());
      const count = args.count(packets.length);
      for (const packet of packets.slice(0, count)) world.deliver(packet);
      if (packets.length === 0) world.lines.push('nothing to deliver');
    },
  },
  drop: {
    usage: 'drop [FROM>TO] [TYPE]',
    description: 'Drops matching in-flight messages.',
    run: (world, args) => {
      const packets = new Set(world.matchingPackets(args.messageFilter()));
      world.cluster.network.drop((packet) => packets.has(packet));
      if (packets.size === 0) world.lines.push('nothing to drop');
    },
  },
  duplicate: {
    usage: 'duplicate [FROM>TO] [TYPE]',
    description: 'Duplicates matching in-flight messages. The copies are queued last.',
    run: (world, args) => {
      const packets = world.matchingPackets(args.messageFilter());
      for (const packet of packets) world.cluster.network.send({ ...packet });
      if (packets.length === 0) world.lines.push('nothing to duplicate');
    },
  },
  hold: {
    usage: 'hold [FROM>TO] [TYPE]',
    description: '`settle` stops delivering matching messages.',
    run: (world, args) => void world.held.push(args.messageFilter()),
  },
  release: {
    usage: 'release',
    description: 'Releases all held messages.',
    run: (world) => void world.held.splice(0),
  },
  cut: {
    usage: 'cut FROM>TO',
    description: 'Drops all future messages in this direction. FROM and TO are nodes or *.',
    run: (world, args) => {
      const { from, to } = args.messageFilter();
      for (const one of world.cluster.nodes)
        for (const other of world.cluster.nodes)
          if (one !== other && (from ?? one.id) === one.id && (to ?? other.id) === other.id)
            world.cluster.network.cut(one.id, other.id);
    },
  },
  mend: {
    usage: 'mend',
    description: 'Restores all cut links.',
    run: (world) => world.cluster.network.heal(),
  },
  disconnect: {
    usage: 'disconnect NODE NODE',
    description: 'Closes the connection: both nodes are notified and its in-flight messages are lost.',
    run: (world, args) => world.cluster.disconnect(world.node(args.node()).id, world.node(args.node()).id),
  },
  holdDisk: {
    usage: 'holdDisk NODE',
    description: '`settle` stops syncing this disk.',
    run: (world, args) => void world.heldDisks.add(world.node(args.node()).id),
  },
  releaseDisk: {
    usage: 'releaseDisk NODE',
    description: 'Releases a held disk.',
    run: (world, args) => void world.heldDisks.delete(world.node(args.node()).id),
  },
  sync: {
    usage: 'sync NODE [WRITES]',
    description: 'Completes the oldest WRITES (default all), even if the disk is held.',
    run: (world, args) => {
      const node = world.node(args.node());
      node.sync(args.count(Infinity));
      node.syncSnapshot();
    },
  },
  crash: {
    usage: 'crash NODE [kept=WRITES]',
    description:
      'Cuts the power and closes all connections. The oldest WRITES unsynced writes survive (default none).',
    run: (world, args) => {
      const { id } = world.node(args.node());
      world.cluster.crash(id, args.number('kept') ?? 0);
    },
  },
  wipe: {
    usage: 'wipe NODE',
    description: 'Crashes the node and erases its disk.',
    run: (world, args) => {
      const node = world.node(args.node());
      world.cluster.crash(node.id);
      node.disk.wipe();
    },
  },
  restart: {
    usage: 'restart NODE',
    description: 'Restarts the node from its disk.',
    run: (world, args) => world.node(args.node()).start(),
  },
  settle: {
    usage: 'settle',
    description:
      'Delivers messages and completes writes, oldest first, until only held ones remain. No time passes.',
    run: (world) => world.settle(),
  },
  state: {
    usage: 'state [NODE…]',
    description: 'Prints these nodes (default all).',
    run: (world, args) => {
      const named = args.nodes();
      const nodes = named.length === 0 ? world.cluster.nodes : named.map((id) => world.node(id));
      world.lines.push(...nodes.map(formatNode));
    },
  },
  messages: {
    usage: 'messages [FROM>TO] [TYPE]',
    description: 'Prints matching in-flight messages.',
    run: (world, args) => {
      const packets = world.matchingPackets(args.messageFilter());
      world.lines.push(...(packets.length === 0 ? ['none'] : packets.map(formatPacket)));
    },
  },
};

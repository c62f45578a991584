/**
 * A fake tray host like those of KDE and GNOME. Uses org.kde.StatusNotifierWatcher and com.canonical.dbusmenu
 * to inspect and click tray items.
 */
import { isDeepStrictEqual } from 'node:util';
import { Message, MessageFlag, MessageType, Variant, type MessageBus } from 'dbus-next';

const WATCHER = 'org.kde.StatusNotifierWatcher';
const ITEM = 'org.kde.StatusNotifierItem';
const MENU = 'com.canonical.dbusmenu';
const PROPERTIES = 'org.freedesktop.DBus.Properties';

export type TraySnapshot = Readonly<{
  /** Raw ARGB pixels, row by row. */
  icon: Readonly<{ size: number; argb: Buffer }>;
  tooltip: string;
  /** Labels from top to bottom; separators are `-`. */
  menu: readonly string[];
}>;

export type Panel = Readonly<{
  /** Waits for an item and resolves with the latest one registered. Rejects on timeout. */
  item: (timeoutMs?: number) => Promise<PanelItem>;
  /** Number of registrations so far. */
  registrations: () => number;
}>;

/** Registers as the session's tray host. */
export async function openPanel(bus: MessageBus): Promise<Panel> {
  let last: PanelItem | null = null;
  let count = 0;
  const waiters = new Set<(item: PanelItem) => void>();
  bus.addMethodHandler((message: Message) => {
    if (message.path !== '/StatusNotifierWatcher') return false;
    if (message.interface === WATCHER && message.member === 'RegisterStatusNotifierItem') {
      bus.send(Message.newMethodReturn(message));
      last = new PanelItem(bus, message.sender);
      count += 1;
      for (const resolve of waiters) resolve(last);
      waiters.clear();
      return true;
    }
    if (message.interface === PROPERTIES && message.member === 'Get') {
      const [, name] = message.body as [string, string];
      const value = name === 'ProtocolVersion' ? new Variant('i', 0) : new Variant('b', true);
      bus.send(Message.newMethodReturn(message, 'v', [value]));
      return true;
    }
    return false;
  });
  await bus.requestName(WATCHER, 0);
  return {
    registrations: () => count,
    item: (timeoutMs = 30_000) =>
      new Promise((resolve, reject) => {
        if (last !== null) return resolve(last);
        const timer = setTimeout(() => reject(new Error(`no tray icon within ${timeoutMs} ms`)), timeoutMs);
        waiters.add((item) => {
          clearTimeout(timer);
          resolve(item);
        });
      }),
  };
}

type MenuEntry = Readonly<{ id: number; label: string; isEnabled: boolean }>;
type Layout = readonly [
  id: number,
  properties: Record<string, Variant>,
  children: readonly Variant<Layout>[],
];

export class PanelItem {
  readonly #bus: MessageBus;
  readonly #owner: string;

  constructor(bus: MessageBus, owner: string) {
    this.#bus = bus;
    this.#owner = owner;
    // Subscribe to the item's signals. No cleanup is needed, because the bus stops with the test.
    this.#bus.send(
      new Message({
        destination: 'org.freedesktop.DBus',
        path: '/org/freedesktop/DBus',
        interface: 'org.freedesktop.DBus',
        member: 'AddMatch',
        signature: 's',
        body: [`type='signal',sender='${owner}'`],
      }),
    );
  }

  /** Reads the icon, tooltip and menu of one moment. That takes several calls, between which the app may change them. */
  async snapshot(): Promise<TraySnapshot> {
    const before = await this.#iconAndTooltip();
    const menu = (await this.#entries()).map(({ label }) => label);
    return isDeepStrictEqual(before, await this.#iconAndTooltip()) ? { ...before, menu } : this.snapshot();
  }

  async #iconAndTooltip(): Promise<Omit<TraySnapshot, 'menu'>> {
    const properties = await this.#properties();
    const [[size, , argb]] = properties.IconPixmap?.value as [[number, number, Buffer]];
    const [, , tooltip] = properties.ToolTip?.value as [string, unknown, string];
    return { icon: { size, argb }, tooltip };
  }

  /** Resolves with the first snapshot that satisfies `condition`, checking now and after each signal. */
  waitFor(
    description: string,
    condition: (snapshot: TraySnapshot) => boolean,
    timeoutMs = 30_000,
  ): Promise<TraySnapshot> {
    return new Promise((resolve, reject) => {
      let latest: TraySnapshot | null = null;
      const finish = (settle: () => void) => {
        clearTimeout(timer);
        this.#bus.off('message', onMessage);
        settle();
      };
      const check = () => {
        this.snapshot().then(
          (snapshot) => {
            latest = snapshot;
            if (condition(snapshot)) finish(() => resolve(snapshot));
          },
          (cause: unknown) => finish(() => reject(new Error('the D-Bus call failed', { cause }))),
        );
      };
      const onMessage = (message: Message) => {
        // Replies to our own calls arrive here too.
        if (message.sender === this.#owner && message.type === MessageType.SIGNAL) check();
      };
      const timer = setTimeout(
        () =>
          finish(() =>
            reject(
              new Error(
                `not within ${timeoutMs} ms: ${description}; seen: ${latest?.tooltip} ${latest?.menu.join(' | ')}`,
              ),
            ),
          ),
        timeoutMs,
      );
      this.#bus.on('message', onMessage);
      check();
    });
  }

  /** Clicks the icon. */
  async activate(): Promise<void> {
    await this.#call('/StatusNotifierItem', ITEM, 'Activate', 'ii', [0, 0]);
  }

  /** Clicks the menu entry that starts with `label`. */
  async clickMenuItem(label: string): Promise<void> {
    const entry = (await this.#entries()).find((item) => item.label.startsWith(label));
    if (entry?.isEnabled !== true) throw new Error(`the menu has no enabled item ${label}`);
    const path = await this.#menuPath();
    const body = [entry.id, 'clicked', new Variant('i', 0), 0];
    // Do not wait for a reply: a quitting app sends none.
    this.#bus.send(
      new Message({
        destination: this.#owner,
        path,
        interface: MENU,
        member: 'Event',
        signature: 'isvu',
        body,
        flags: MessageFlag.NO_REPLY_EXPECTED,
      }),
    );
  }

  async #entries(): Promise<readonly MenuEntry[]> {
    const path = await this.#menuPath();
    const [, layout] = (await this.#call(path, MENU, 'GetLayout', 'iias', [0, -1, []])) as [number, Layout];
    return layout[2].map(({ value: [id, properties] }) => ({
      id,
      label: properties.type?.value === 'separator' ? '-' : String(properties.label?.value ?? ''),
      isEnabled: properties.enabled?.value !== false,
    }));
  }

  async #menuPath(): Promise<string> {
    return (await this.#properties()).Menu?.value as string;
  }

  async #properties(): Promise<Record<string, Variant>> {
    const [all] = await this.#call('/StatusNotifierItem', PROPERTIES, 'GetAll', 's', [ITEM]);
    return all as Record<string, Variant>;
  }

  async #call(
    path: string,
    name: string,
    member: string,
    signature: string,
    body: unknown[],
  ): Promise<unknown[]> {
    const call = new Message({ destination: this.#owner, path, interface: name, member, signature, body });
    const reply = await this.#bus.call(call);
    return (reply?.body ?? []) as unknown[];
  }
}

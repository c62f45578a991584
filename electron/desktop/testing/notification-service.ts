/** A fake org.freedesktop.Notifications service that records notifications and can click them. */
import { Message, type MessageBus } from 'dbus-next';

const NAME = 'org.freedesktop.Notifications';
const PATH = '/org/freedesktop/Notifications';

export type ShownNotification = Readonly<{
  id: number;
  app: string;
  icon: string;
  title: string;
  body: string;
}>;

export class NotificationService {
  readonly shown: ShownNotification[] = [];
  readonly #bus: MessageBus;
  readonly #waiters = new Set<() => void>();

  private constructor(bus: MessageBus) {
    this.#bus = bus;
    bus.addMethodHandler((message: Message) => this.#handle(message));
  }

  /** Registers the service on the bus. */
  static async open(bus: MessageBus): Promise<NotificationService> {
    const service = new NotificationService(bus);
    await bus.requestName(NAME, 0);
    return service;
  }

  /** Resolves with the first notification with this title, or rejects on timeout. */
  waitForTitle(title: string, timeoutMs = 60_000): Promise<ShownNotification> {
    return new Promise((resolve, reject) => {
      const finish = (settle: () => void) => {
        clearTimeout(timer);
        this.#waiters.delete(check);
        settle();
      };
      const check = () => {
        const found = this.shown.find((notification) => notification.title === title);
        if (found !== undefined) finish(() => resolve(found));
      };
      const timer = setTimeout(() => {
        const titles = this.shown.map((notification) => notification.title).join(', ');
        finish(() => reject(new Error(`no “${title}” within ${timeoutMs} ms; shown: ${titles}`)));
      }, timeoutMs);
      this.#waiters.add(check);
      check();
    });
  }

  click({ id }: ShownNotification): void {
    this.#bus.send(Message.newSignal(PATH, NAME, 'ActionInvoked', 'us', [id, 'default']));
  }

  #handle(message: Message): boolean {
    if (message.path !== PATH || message.interface !== NAME) return false;
    switch (message.member) {
      case 'GetCapabilities':
        this.#reply(message, 'as', [['body', 'body-markup', 'actions']]);
        return true;
      case 'GetServerInformation':
        this.#reply(message, 'ssss', ['test', 'PrintRaft', '1', '1.2']);
        return true;
      case 'Notify': {
        const [app, , icon, title, body] = message.body as [string, number, string, string, string];
        const id = this.shown.length + 1;
        this.shown.push({ id, app, icon, title, body });
        this.#reply(message, 'u', [id]);
        for (const check of [...this.#waiters]) check();
        return true;
      }
      case 'CloseNotification':
        this.#reply(message, '', []);
        return true;
      default:
        return false;
    }
  }

  #reply(message: Message, signature: string, body: unknown[]): void {
    this.#bus.send(Message.newMethodReturn(message, signature, body));
  }
}

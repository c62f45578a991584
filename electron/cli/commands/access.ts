/** `open`, `users`, `tokens` and `lan`: who can use the shop, and from where. */
import { Argument, type Command, Option } from 'commander';
import { z } from 'zod';
import { SignInLink } from '#shared/contract/access.ts';
import {
  formatLanError,
  integrationAddress,
  LAN_PATHS,
  type LanChange,
  type LanListener,
  LanStatus,
} from '#shared/contract/lan.ts';
import { LISTENERS } from '#shared/contract/network.ts';
import { Token, User } from '#shared/contract/v2.ts';
import { isIntegration, type Role, ROLES, Scope } from '#shared/domain/access/schema.ts';
import { sameText } from '#shared/domain/text.ts';
import { ENGLISH } from '#shared/i18n/translator.ts';
import { integerParser } from '../../platform/flags.ts';
import type { CliContext } from '../context.ts';
import { escapeText, formatTable, formatTime } from '../format.ts';
import { onlyMatch } from '../records-api.ts';
import type { HttpRequest } from '../transport.ts';

const Changed = z.object({ id: z.string(), token: z.string().optional() });

export function addAccessCommands(program: Command, context: CliContext): void {
  addOpenCommand(program, context);
  addUserCommands(program, context);
  addTokenCommands(program, context);
  addLanCommands(program, context, 'tablets');
  addLanCommands(program, context, 'integrations');
}

function addOpenCommand(program: Command, { client, openInBrowser, print }: CliContext): void {
  const createLink = () =>
    client().query({ method: 'POST', path: '/api/v2/sign-in-links', confidential: true }, SignInLink);

  program
    .command('open')
    .description('Sign a browser on this computer in as the owner.')
    .option('--no-browser', 'only print the sign-in link')
    .action(async ({ browser }: { browser: boolean }) => {
      const link = await createLink();
      // A link works once, so the browser gets its own.
      const opened = browser && (await openInBrowser(async () => (await createLink()).url));
      const intro = opened ? 'If your browser does not open, use this link.' : 'Open this link in a browser.';
      print(link, `${intro} It works once.\n\n  ${escapeText(link.url)}\n`);
    });
}

function collection<T extends Readonly<{ id: string; name: string }>>(
  { client, reader, writer }: CliContext,
  kind: 'user' | 'token',
  item: z.ZodType<T>,
) {
  const base = `/api/v2/${kind}s`;
  return {
    list: () => reader().unpaged(`${kind}s`, item),
    async find(text: string): Promise<T> {
      const items = await writer().unpaged(`${kind}s`, item);
      const named = items.filter(({ name }) => sameText(name, text));
      return items.find(({ id }) => id === text) ?? onlyMatch(kind, text, named);
    },
    change: (method: HttpRequest['method'], path: readonly string[], body?: object) =>
      client().writeWithoutRetry({
        method,
        path: [base, ...path.map(encodeURIComponent)].join('/'),
        body,
        confidential: true,
        schema: Changed,
        hint: `Check with "printraft ${kind}s list".`,
      }),
  };
}

function addUserCommands(program: Command, context: CliContext): void {
  const { readNewPassword, print, printSuccess } = context;
  const users = collection(context, 'user', User);
  const command = program.command('users').description('Manage people and their roles.');

  command
    .command('list')
    .description('List the people.')
    .action(async () => {
      const items = await users.list();
      const table = formatTable(items, {
        ID: 'id',
        NAME: 'name',
        ROLE: 'role',
        PASSWORD: 'hasPassword',
        PIN: 'hasPin',
      });
      print(items, items.length === 0 ? 'No people found. The app opens without signing in.\n' : table);
    });

  command
    .command('add <name>')
    .description('Add a person. Asks for a password, or reads it from stdin.')
    .addOption(
      new Option('--role <role>', 'the first person must be an admin').choices(ROLES).makeOptionMandatory(),
    )
    .action(async (name: string, { role }: { role: Role }) => {
      const { id } = await users.change('POST', [], { name, role, password: await readNewPassword() });
      printSuccess(`Added ${name} as ${role}.`, { id });
    });

  command
    .command('role <name>')
    .addArgument(new Argument('<role>', 'the new role').choices(ROLES))
    .description("Change a person's role.")
    .action(async (text: string, role: Role) => {
      const { id, name } = await users.find(text);
      await users.change('PATCH', [id], { role });
      printSuccess(`Changed the role of ${name} to ${role}.`, { id });
    });

  command
    .command('reset-password <name>')
    .description("Set a person's password. Asks for it, or reads it from stdin.")
    .action(async (text: string) => {
      const { id, name } = await users.find(text);
      await users.change('PUT', [id, 'password'], { password: await readNewPassword() });
      printSuccess(`Changed the password of ${name}.`, { id });
    });

  command
    .command('remove <name>')
    .description('Remove a person and sign them out everywhere.')
    .action(async (text: string) => {
      const { id, name } = await users.find(text);
      await users.change('DELETE', [id]);
      printSuccess(`Removed ${name}.`, { id });
    });
}

function addTokenCommands(program: Command, context: CliContext): void {
  const { client, print, printList, printSuccess } = context;
  const tokens = collection(context, 'token', Token);
  const command = program.command('tokens').description('Manage API tokens for scripts and tablets.');

  command
    .command('list')
    .description("List the shop's tokens.")
    .action(async () => {
      printList('tokens', await tokens.list(), {
        ID: 'id',
        NAME: 'name',
        SCOPE: 'scope',
        CREATED: ({ createdAt }) => formatTime(createdAt / 1000),
      });
    });

  command
    .command('add <name>')
    .description('Create a token and show it once.')
    .addOption(
      new Option('--scope <scope>', 'the role that the token acts in, or the only API that it opens')
        .choices(Scope.options)
        .makeOptionMandatory(),
    )
    .option('--printer <id>', 'the printer whose filament use a Spoolman token reports')
    .action(async (name: string, { scope, printer }: { scope: Scope; printer?: string }) => {
      // Read first: a failure afterwards would lose the token.
      const { endpoint } = await client().read(
        LAN_PATHS[isIntegration(scope) ? 'integrations' : 'tablets'],
        LanStatus,
      );
      const { id, token = '' } = await tokens.change('POST', [], { name, scope, printer });
      const origin = endpoint?.origins[0] ?? null;
      const url =
        origin &&
        (isIntegration(scope) ? integrationAddress(origin, scope, token) : `${origin}/#token=${token}`);
      const section = (title: string, value = '') => `${escapeText(title)}\n\n  ${escapeText(value)}\n`;
      const sections = [section(`Created the ${scope} token ${name}. It is shown only once:`, token)];
      if (url !== null && isIntegration(scope))
        sections.push(section('Enter this address in the program:', url));
      else if (url !== null) {
        sections.push(
          section('To pair a tablet, open this link on it:', url),
          section(
            'The browser will warn about the certificate. Check its SHA-256 fingerprint:',
            endpoint?.fingerprint,
          ),
        );
      }
      print({ success: true, id, token, url }, sections.join('\n'));
    });

  command
    .command('revoke <name>')
    .alias('remove')
    .description('Revoke a token on every workstation and close its connections.')
    .action(async (text: string) => {
      const { id, name } = await tokens.find(text);
      await tokens.change('DELETE', [id]);
      printSuccess(`Revoked token ${name}.`, { id });
    });
}

const LAN_COMMANDS = {
  tablets: { name: 'lan', title: 'LAN access', clients: 'other devices', protocol: 'HTTPS' },
  integrations: {
    name: 'integrations',
    title: 'Network access',
    clients: 'slicers and Spoolman clients',
    protocol: 'plain HTTP',
  },
} as const;

function addLanCommands(program: Command, { client, print }: CliContext, listener: LanListener): void {
  const { name, clients, protocol } = LAN_COMMANDS[listener];
  const path = LAN_PATHS[listener];
  const show = (status: LanStatus) => print(status, formatLan(status, listener));
  const change = async (body: LanChange) => {
    const hint = `Check with "printraft ${name}".`;
    show(await client().writeWithoutRetry({ method: 'PUT', path, body, schema: LanStatus, hint }));
  };
  const command = program
    .command(name)
    .description(`Show or change whether ${clients} can reach this workstation.`)
    .action(async () => show(await client().read(path, LanStatus)));

  command
    .command('on')
    .description(`Serve ${protocol} to the local network, now and after restarts.`)
    .option(
      '--port <port>',
      `port to listen on (default: the last one, or ${LISTENERS[listener].port})`,
      integerParser('--port', 1, 65_535),
    )
    .action(({ port }: { port?: number }) => change({ enabled: true, port }));

  command
    .command('off')
    .description('Stop serving the local network and disconnect all devices.')
    .action(() => change({ enabled: false }));
}

function formatLan({ endpoint, error }: LanStatus, listener: LanListener): string {
  const { name, title } = LAN_COMMANDS[listener];
  if (error !== null) return `${title} is not working. ${formatLanError(ENGLISH, error)}\n`;
  if (endpoint === null) return `${title} is off. To turn it on, run "printraft ${name} on".\n`;
  const certificate = endpoint.fingerprint && `Certificate SHA-256: ${escapeText(endpoint.fingerprint)}\n`;
  return `${title} is on.
Address: ${escapeText(endpoint.origins.join(', '))}
${certificate}`;
}

/**
 * Builds subcommands from declarations. For one that sends a command of the registry, the command's schema gives the
 * options, their parsers and their types, so the declaration holds little more than the wording.
 */
import { type Argument, type Command, Option } from 'commander';
import { z } from 'zod';
import { Printer } from '#shared/contract/v2.ts';
import { COMMANDS, type Commands, type CommandType, toCommand } from '#shared/domain/commands.ts';
import { omitUndefined, valueType } from '#shared/domain/fields.ts';
import { type CliContext, keyOption } from './context.ts';
import { argument, countOption, gramsOption, type Parsed, priceOption } from './options.ts';

/** What a command takes, before its defaults are applied. */
export type Body<T extends CommandType> = z.input<(typeof Commands)[T]>;

/** The help for a field's option, after its syntax if that differs from the one that the schema suggests. */
type Wording = string | readonly [syntax: string, help: string];

/** A subcommand's arguments and options, in the order of its help. A `Wording` is keyed by the field that it sets. */
type Params = Readonly<Record<string, Wording | Option | Argument>>;

/** The parsed values, under the keys of their parameters. Those that were not given are absent. */
export type Values<T extends CommandType, P> = {
  readonly [K in keyof P]: P[K] extends Wording
    ? Body<T>[K & keyof Body<T>]
    : P[K] extends Parsed<infer V>
      ? V | (P[K] extends Option ? undefined : never)
      : undefined;
};

type Declaration<T extends CommandType, P> = Readonly<{
  /** The command that it sends. This adds `--key`, as the last option unless `params` has a `key`. */
  sends?: T;
  description: string | undefined;
  params?: P;
  run: (values: Values<T, P>) => Promise<void>;
}>;

/** Adds a subcommand to `parent`, and returns it. Throws TypeError for a `Wording` that has no field. */
export function addCommand<const P extends Params, T extends CommandType = never>(
  parent: Command,
  name: string,
  { sends, description = '', params, run }: Declaration<T, P>,
): Command {
  const command = parent.command(name).description(description);
  const fields: Readonly<Record<string, z.ZodType>> = sends ? COMMANDS[sends].schema.shape : {};
  const declared: Params = { ...params, ...(sends && { key: keyOption() }) };
  const readers = new Map<string, () => unknown>();
  for (const [key, given] of Object.entries(declared)) {
    const param = isWording(given) ? fieldOption(key, fields[key], given) : given;
    if (param instanceof Option) {
      command.addOption(param);
      readers.set(key, () => command.getOptionValue(param.attributeName()));
    } else {
      const position = command.registeredArguments.length;
      command.addArgument(param);
      readers.set(key, () => command.processedArgs[position]);
    }
  }
  return command.action(() => {
    const values = Object.fromEntries([...readers].map(([key, read]) => [key, read()]));
    return run(omitUndefined(values) as Values<T, P>);
  });
}

const isWording = (param: Params[string]): param is Wording =>
  typeof param === 'string' || Array.isArray(param);

const kebabCase = (name: string) => name.replace(/[A-Z]/g, '-$&').toLowerCase();

/** The option is required if the field is. */
function fieldOption(field: string, schema: z.ZodType | undefined, wording: Wording): Option {
  if (schema === undefined) throw new TypeError(`The command has no field ${field}`);
  const [syntax, help] = typeof wording === 'string' ? [undefined, wording] : wording;
  const { scalar } = valueType(schema instanceof z.ZodOptional ? schema.unwrap() : schema);
  const omitted = schema.safeParse(undefined);
  const name = kebabCase(field.replace(/(?:Mg|Cents)$/, ''));
  const create = () => {
    if (field.endsWith('Mg')) return gramsOption(syntax ?? `--${name} <grams>`, help);
    if (field.endsWith('Cents')) return priceOption(syntax ?? `--${name} <amount>`, help);
    if (scalar instanceof z.ZodNumber)
      return countOption(syntax ?? `--${name} <count>`, help, scalar.minValue ?? 0);
    if (scalar instanceof z.ZodBoolean)
      return new Option(syntax ?? `--${omitted.data ? 'no-' : ''}${name}`, help);
    if (scalar instanceof z.ZodEnum)
      return new Option(syntax ?? `--${name} <${name}>`, help).choices(scalar.options.map(String));
    return new Option(syntax ?? `--${name} <text>`, help);
  };
  return create().makeOptionMandatory(!omitted.success);
}

type Identified = Readonly<{ id: string }>;

/** The kind of record that a group of actions applies to. */
type Subject<Found, Changed> = Readonly<{
  /** The first argument of each action, which names the record. */
  target: Argument & Parsed<string>;
  find: (context: CliContext, target: string) => Found | Promise<Found>;
  /** The record in a command's response. */
  schema: z.ZodType<Changed>;
  /** What each action has before its own parameters. */
  params?: Params;
  /** What --json prints besides the record's id. */
  json?: (changed: Changed) => object;
}>;

/** Records that are named by their id, and so are not looked up. */
export const byId = <Changed>(schema: z.ZodType<Changed>): Subject<Identified, Changed> => ({
  target: argument('<id>'),
  find: (_, id) => ({ id }),
  schema,
});

export const PRINTER = {
  target: argument('<printer>'),
  find: ({ writer }: CliContext, idOrName: string) => writer().findPrinter(idOrName),
  schema: Printer,
};

type Action<T extends CommandType, P, Found, Changed> = Readonly<{
  /** By default, the verb in the command's name. */
  name?: string;
  /** By default, the command's summary. */
  description?: string;
  params?: P;
  /** Builds the command's body, if that is more than the values. */
  input?: (values: Values<T, P>, found: Found) => Omit<Body<T>, 'id'> | Promise<Omit<Body<T>, 'id'>>;
  /** Replaces the error of a command that has failed. */
  onError?: (cause: unknown) => never;
  message: (found: Found, changed: Changed, values: Values<T, P>) => string;
  json?: (changed: Changed) => object;
}>;

/** Returns a function that adds an action: a subcommand that sends one command about one record. */
export function actionsOn<Found extends Identified, Changed>(
  parent: Command,
  context: CliContext,
  subject: Subject<Found, Changed>,
) {
  return <T extends CommandType, const P extends Params>(type: T, action: Action<T, P, Found, Changed>) => {
    const { name = kebabCase(type.replace(/.*\./, '')), json = subject.json } = action;
    return addCommand(parent, name, {
      sends: type,
      description: action.description ?? COMMANDS[type].summary,
      params: { target: subject.target, ...subject.params, ...action.params },
      run: async (parsed: object) => {
        const { target, ...rest } = parsed as Readonly<{ target: string }>;
        const values = rest as Values<T, P>;
        const found = await subject.find(context, target);
        const command = toCommand(type, found.id, (await action.input?.(values, found)) ?? values);
        const { entity } = await context.writer().execute(command, subject.schema).catch(action.onError);
        context.printSuccess(action.message(found, entity, values), { id: found.id, ...json?.(entity) });
      },
    });
  };
}

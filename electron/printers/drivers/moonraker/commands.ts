/** The commands that Klipper has, and what its macros do. See https://www.klipper3d.org/Command_Templates.html. */
import { z } from 'zod';
import { commandsIn, effectsOf } from '#shared/domain/ejection/gcode.ts';
import { type Effect, KnownCommands } from '#shared/domain/ejection/schema.ts';
import { orNull } from '../fields.ts';
import { type HttpClient, optionalJson } from '../http.ts';

const QUERY = '/printer/objects/query?webhooks=state&gcode=commands&configfile=settings';
/** Jinja's statements and comments, and the expressions that only write a message. */
const NOT_GCODE = /\{%[^]*?%\}|\{#[^]*?#\}|\{\s*action_(?:respond_info|raise_error)[^]*?\)\s*\}/g;
/** A block that depends on whether the printer is homed. */
const IF_HOMED = /\{%-?\s*if [^%]*homed[^]*?\{%-?\s*endif/g;

/** Many macros home only if the position is lost. Like a move, that is safe as long as the motors have stayed on. */
const withoutRehoming = (body: string) =>
  body.replace(IF_HOMED, (block) => block.replace(/\bG28\b[^\n{]*/gi, 'G1 X0'));

const Names = z.record(z.string(), z.unknown());
const Settings = z.record(z.string(), orNull(z.object({ gcode: z.string() })));
const Answer = z.object({
  result: z.object({
    status: z.object({
      // Until it is ready, Klipper lists only a few commands.
      webhooks: z.object({ state: z.literal('ready') }),
      gcode: orNull(z.object({ commands: Names })),
      configfile: z.object({ settings: Settings }),
    }),
  }),
});
const Help = z.object({ result: Names });

/** @param settings Klipper's configuration, by section in lower case */
export function describeCommands(
  names: readonly string[],
  settings: z.output<typeof Settings>,
): KnownCommands {
  const known: Record<string, Effect[] | null> = Object.fromEntries(names.map((name) => [name, null]));
  const unread = new Set(names);
  function read(name: string) {
    const body = unread.delete(name) ? settings[`gcode_macro ${name.toLowerCase()}`]?.gcode : undefined;
    if (body === undefined) return;
    const effects = commandsIn(withoutRehoming(body).replace(NOT_GCODE, '\n')).flatMap((command) => {
      read(command.name);
      return effectsOf(command, known);
    });
    known[name] = effects.filter(
      (effect, at) => at === effects.indexOf(effect) || at === effects.lastIndexOf(effect),
    );
  }
  for (const name of names) read(name);
  return known;
}

/** Undefined unless Klipper is ready. Before version 0.12, only its help lists commands. */
export async function readCommands(http: HttpClient): Promise<KnownCommands | undefined> {
  const status = optionalJson(await http.request('GET', QUERY), Answer)?.result.status;
  if (status === undefined) return undefined;
  const listed =
    status.gcode?.commands ?? optionalJson(await http.request('GET', '/printer/gcode/help'), Help)?.result;
  return (
    listed && KnownCommands.safeParse(describeCommands(Object.keys(listed), status.configfile.settings)).data
  );
}

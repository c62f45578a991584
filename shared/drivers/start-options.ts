/** What a printer does before or during each print, such as levelling its bed. A shop can change this per printer. */
import { isSameModel } from '../domain/machines/models.ts';
import type { Language } from '../i18n/language.ts';

export const ON_OFF = { on: { en: 'On', de: 'Ein' }, off: { en: 'Off', de: 'Aus' } };

type Label = Readonly<Record<Language, string>>;

/** The names of an option and its choices are stored in connections, so they never change. */
type StartOption = Readonly<{
  label: Label;
  choices: Readonly<Record<string, Label>>;
  /** The default for a model that is unknown or not listed, so it must be safe on any model. */
  default: string;
  /** The first match applies. `choices` narrows the option's own. */
  byModel?: readonly Readonly<{ models: readonly string[]; default: string; choices?: readonly string[] }>[];
}>;

export type StartOptions = Readonly<Record<string, StartOption>>;

/** A choice for each of some options, by name. */
export type StartChoices = Readonly<Record<string, string>>;

/** Returns a model's default and the choices that it has. */
export function optionFor(option: StartOption, model: string | null) {
  const match = option.byModel?.find(({ models }) => models.some((name) => isSameModel(name, model ?? '')));
  return { default: (match ?? option).default, choices: match?.choices ?? Object.keys(option.choices) };
}

/** Returns the choice in effect for every option. An override that the model lacks gives way to its default. */
export function resolveStartOptions<Options extends StartOptions>(
  options: Options,
  model: string | null,
  overrides: StartChoices = {},
): Record<keyof Options, string> {
  const entries = Object.entries(options).map(([name, option]) => {
    const offered = optionFor(option, model);
    return [name, offered.choices.find((choice) => choice === overrides[name]) ?? offered.default];
  });
  return Object.fromEntries(entries) as Record<keyof Options, string>;
}

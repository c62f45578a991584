/** The operator at this computer, sent with every command and persisted in `localStorage`. */
import { create } from 'zustand';
import { requiredLine } from '#shared/domain/text.ts';

const KEY = 'printraft.operators';
const MAX_RECENT_NAMES = 12;

/** `picked` is empty if no operator is selected. `known` lists the names used here, most recent first. */
export type Operators = Readonly<{ picked: string; known: readonly string[] }>;

/** A non-empty name that the workstation accepts. */
export const OperatorName = requiredLine(80);

/** Parses the stored value, ignoring anything invalid. */
export function parseOperators(json: string | null): Operators {
  try {
    const { picked, known } = JSON.parse(json ?? '') as Readonly<{ picked?: unknown; known?: unknown }>;
    const names = Array.isArray(known) ? known.filter(isName).slice(0, MAX_RECENT_NAMES) : [];
    return { picked: isName(picked) ? picked : '', known: names };
  } catch {
    return { picked: '', known: [] };
  }
}

const isName = (value: unknown): value is string =>
  typeof value === 'string' && OperatorName.safeParse(value).data === value;

/** Selects `name`, or clears the selection if it is empty. */
export function withPicked({ known }: Operators, name: string): Operators {
  if (name === '') return { picked: '', known };
  return {
    picked: name,
    known: [name, ...known.filter((other) => other !== name)].slice(0, MAX_RECENT_NAMES),
  };
}

/** Removes `name` and deselects it if necessary. */
export function withoutName({ picked, known }: Operators, name: string): Operators {
  return { picked: picked === name ? '' : picked, known: known.filter((other) => other !== name) };
}

function load(): Operators {
  try {
    return parseOperators(localStorage.getItem(KEY));
  } catch {
    return parseOperators(null);
  }
}

export const useOperators = create<Operators>()(() => load());

/** Attributes this window's later commands to `name`. */
export function pickOperator(name: string): void {
  save(withPicked(useOperators.getState(), name));
}

/** Removes the name from the list. Past activity keeps it. */
export function removeOperator(name: string): void {
  save(withoutName(useOperators.getState(), name));
}

function save(operators: Operators): void {
  useOperators.setState(operators);
  try {
    localStorage.setItem(KEY, JSON.stringify(useOperators.getState()));
  } catch {
    // Storage is unavailable, so the setting lasts until the page closes.
  }
}

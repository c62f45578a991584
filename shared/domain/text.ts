import { z } from 'zod';
import { distinct } from '../lib/arrays.ts';
import { lowerCase } from './letter-case.ts';

/** Unsafe as object keys. Ids are never used as keys, so this is only a precaution. */
const reserved = new Set(['__proto__', 'constructor', 'prototype']);

/**
 * C0, DEL and C1 controls, line separators, and bidirectional overrides, which could be used to spoof a name.
 */
const controls = /[\u0000-\u001f\u007f-\u009f\u2028\u2029\u202a-\u202e\u2066-\u2069]/u;

/**
 * A trimmed line of user input without control characters. Lone surrogates are rejected because they do not
 * survive UTF-8, so replicas would diverge. `reason` lets forms translate the error.
 */
export const line = (maximum: number) => userText(maximum, (text) => controls.test(text));

/** Like `line`, but it may have line breaks. */
export const multiline = (maximum: number) =>
  userText(maximum, (text) => controls.test(text.replaceAll(/[\t\r\n]/g, '')));

function userText(maximum: number, hasControls: (text: string) => boolean) {
  return z
    .string()
    .trim()
    .max(maximum, `must be at most ${maximum} characters`)
    .refine((text) => !hasControls(text), {
      error: 'must not contain control characters',
      params: { reason: 'controls' },
    })
    .refine((text) => text.isWellFormed(), {
      error: 'must be well-formed Unicode',
      params: { reason: 'illFormed' },
    });
}

/** A non-empty `line`. */
export function requiredLine(maximum: number) {
  return line(maximum).min(1, 'must not be empty');
}

/** 1–64 characters without control characters; chosen by the user or generated; immutable; never reused. */
export const Id = requiredLine(64).refine((text) => !reserved.has(text), {
  error: 'is a reserved word',
  params: { reason: 'reserved' },
});
export type Id = z.infer<typeof Id>;
/**
 * The id type that lookups take. A null or undefined id simply finds nothing, so callers need not check for
 * one first.
 */
export type OptionalId = Id | null | undefined;

/** Case-insensitive equality. */
export const sameText = (a: string, b: string) => lowerCase(a) === lowerCase(b);

/** Compares by length first, so that generated ids sort numerically. */
export function byId(a: Id, b: Id): number {
  return a.length - b.length || (a < b ? -1 : a === b ? 0 : 1);
}

/** Sorts records by id. */
export const inIdOrder = (a: Readonly<{ id: Id }>, b: Readonly<{ id: Id }>): number => byId(a.id, b.id);

export const Note = line(500);
export const Tags = z.array(requiredLine(40)).max(20, 'must be at most 20 tags').transform(distinct);

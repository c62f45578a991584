/** Validation for the access forms. Each `reason` selects a message in `formatIssue`. */
import { z } from 'zod';
import { MAX_PASSWORD_LENGTH, NewUser, Password, Pin } from '#shared/contract/access.ts';

/** An existing password, PIN or token. Spaces are significant. */
export const Typed = z.string().min(1).max(MAX_PASSWORD_LENGTH);

const credential = (schema: z.ZodType<string>, reason: 'password' | 'pin', required: boolean) =>
  z
    .string()
    .max(MAX_PASSWORD_LENGTH)
    .refine((text) => (text === '' && !required) || schema.safeParse(text).success, { params: { reason } });

const MISMATCH = { path: ['repeat'], params: { reason: 'mismatch' } };

export const PersonForm = NewUser.pick({ name: true, role: true });

/** The first admin must have a password, so that they can sign in from anywhere. */
export const newPersonForm = (isFirst: boolean) =>
  PersonForm.extend({
    password: credential(Password, 'password', isFirst),
    repeat: z.string(),
    pin: credential(Pin, 'pin', false),
  })
    .refine(({ password, repeat }) => password === repeat, MISMATCH)
    .transform(({ name, role, password, pin }) => ({
      name,
      role,
      password: password || undefined,
      pin: pin || undefined,
    }));

/** An empty PIN removes it. */
export const credentialForm = (kind: 'password' | 'pin') =>
  z
    .object({
      current: Typed.optional(),
      secret: kind === 'pin' ? credential(Pin, kind, false) : credential(Password, kind, true),
      repeat: z.string(),
    })
    .refine(({ secret, repeat }) => secret === repeat, MISMATCH);

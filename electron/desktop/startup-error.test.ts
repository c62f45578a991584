import { describe, expect, it } from 'vitest';
import { createTranslator, ENGLISH } from '#shared/i18n/translator.ts';
import { errorDetail } from '#shared/contract/system-errors.ts';
import { ShopFileError } from '../node/data-dir/shop-file.ts';
import { NewerEntryError } from '../cluster/replica/errors.ts';
import { LockedError, NewerFormatError, toStorageError } from '../cluster/storage/errors.ts';
import { describeStartupError } from './startup-error.ts';

const german = createTranslator({ language: 'de', locale: 'de' });
const DIRECTORY = '/home/ada/print raft';
const storageError = (code: string) => toStorageError(DIRECTORY, Object.assign(new Error(code), { code }));

const CAUSES: readonly (readonly [detail: string, cause: Error, names: string])[] = [
  ['a full disk', storageError('ENOSPC'), DIRECTORY],
  ['a read-only disk', storageError('EROFS'), DIRECTORY],
  [
    'a folder in use',
    new LockedError(errorDetail('folderLocked', { directory: DIRECTORY, pid: 4711 })),
    '4711',
  ],
  ['changes from a newer version', new NewerEntryError(), ''],
  [
    'a file from a newer version',
    new NewerFormatError(errorDetail('newerOwnFile', { path: `${DIRECTORY}/shop.json` })),
    'shop.json',
  ],
];

describe.each(CAUSES)('%s', (_label, cause, fragment) => {
  it.each([ENGLISH, german])('is translated and suggests a fix', (translator) => {
    const { message, help } = describeStartupError(translator, cause);
    expect(message).toContain(fragment);
    expect(help).not.toBe('');
    expect(`${message} ${help}`).not.toMatch(/\{\{|undefined/);
    expect(describeStartupError(translator, cause).canStartOver).toBeUndefined();
    if (translator === german) expect(message).not.toBe(describeStartupError(ENGLISH, cause).message);
  });
});

it.each([
  errorDetail('voteLost', { directory: DIRECTORY }),
  errorDetail('upgradeFailed', { detail: errorDetail('voteLost', { directory: DIRECTORY }) }),
  errorDetail('recordsMissing', { directory: DIRECTORY }),
  errorDetail('identityMissing', { path: DIRECTORY }),
  errorDetail('identityMismatch', { path: DIRECTORY, theirs: 'a', own: 'b' }),
])('offers Start over for $code', (reason) => {
  expect(describeStartupError(ENGLISH, new ShopFileError(reason)).canStartOver).toBe(true);
});

it('shows an unknown error verbatim, without help', () => {
  expect(describeStartupError(ENGLISH, new Error('The moon is full.'))).toEqual({
    message: 'The moon is full.',
    help: '',
  });
});

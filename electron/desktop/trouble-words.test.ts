import { describe, expect, it } from 'vitest';
import { createWords, ENGLISH } from '../../shared/words/words.ts';
import { trouble } from '../../shared/contract/troubles.ts';
import { BelongingError } from '../found.ts';
import { NewerEntryError, NewerSnapshotError } from '../replica/errors.ts';
import { LockedError, NewerFormatError, toStorageError } from '../storage/errors.ts';
import { inTheWay } from './trouble-words.ts';

const german = createWords({ language: 'de', locale: 'de' });
const PLACE = '/home/ada/print raft';
const failed = (code: string) => toStorageError(PLACE, Object.assign(new Error(code), { code }));

const CAUSES: readonly (readonly [what: string, cause: Error, names: string])[] = [
  ['a full disk', failed('ENOSPC'), PLACE],
  ['a read-only disk', failed('EROFS'), PLACE],
  ['a folder in use', new LockedError(trouble('locked', { directory: PLACE, pid: 4711 })), '4711'],
  ['changes from a newer version', new NewerEntryError(), ''],
  ['records from a newer version', new NewerSnapshotError(), ''],
  [
    'a file from a newer version',
    new NewerFormatError(trouble('newerOwnFile', { path: `${PLACE}/shop.json` })),
    'shop.json',
  ],
];

describe.each(CAUSES)('%s', (_what, cause, names) => {
  it.each([ENGLISH, german])("is translated and suggests a fix", (words) => {
    const { sentence, help } = inTheWay(words, cause);
    expect(sentence).toContain(names);
    expect(help).not.toBe('');
    expect(`${sentence} ${help}`).not.toMatch(/\{\{|undefined/);
    expect(inTheWay(words, cause).mayStartOver).toBeUndefined();
    if (words === german) expect(sentence).not.toBe(inTheWay(ENGLISH, cause).sentence);
  });
});

it.each([
  trouble('voteLost', { directory: PLACE }),
  trouble('recordsGone', { directory: PLACE }),
  trouble('identityGone', { path: PLACE }),
  trouble('identityOfAnother', { path: PLACE, theirs: 'a', own: 'b' }),
])("offers Start over for $code", (why) => {
  expect(inTheWay(ENGLISH, new BelongingError(why)).mayStartOver).toBe(true);
});

it("shows an unknown error verbatim, without help", () => {
  expect(inTheWay(ENGLISH, new Error('The moon is full.'))).toEqual({
    sentence: 'The moon is full.',
    help: '',
  });
});

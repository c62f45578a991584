/** The backup that commit d0cef8e5 wrote, which every later version must restore. See `d0cef8e5/README.md`. */
import { fileURLToPath } from 'node:url';

const pathOf = (name: string) => fileURLToPath(new URL(`d0cef8e5/${name}`, import.meta.url));

export const BASELINE = {
  path: pathOf('backup.zip'),
  answersPath: pathOf('answers.json.gz'),
  /** In epoch ms. */
  createdAt: 1_799_069_212_326,
  passphrase: 'fixture passphrase',
  /** An admin's API token. */
  token: 'prt_kIJGeKZQkejnk9icIMtD2hSvLJyz8xHJEyu8ttkBUFg',
  /** The password of Ada, an admin. */
  password: 'fixture password',
  /** The key of each printer that has one. */
  printerKey: 'printraft',
  webhookUrl: 'http://127.0.0.1:9/hook',
};

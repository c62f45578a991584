/** Formats notification titles and bodies. */
import { productName } from '../../../shared/contract/words.ts';
import { shopWords } from '../../../shared/contract/health-words.ts';
import type { Shop } from '../../../shared/domain/model.ts';
import type { Words } from '../../../shared/words/words.ts';
import { oneLine } from '../native-text.ts';
import type { Notice } from './notice.ts';

export type NoticeText = Readonly<{ title: string; body: string }>;

const TITLE = 60;
const BODY = 200;
const NAME = 48;

/** `filaments` is used to name the filament on a spool. */
export function noticeText(words: Words, notice: Notice, { filaments }: Pick<Shop, 'filaments'>): NoticeText {
  const { title, body } = say(words, notice, filaments);
  return { title: oneLine(title, TITLE), body: oneLine(body, BODY) };
}

function say(words: Words, notice: Notice, filaments: Shop['filaments']): NoticeText {
  const { t } = words;
  switch (notice.kind) {
    case 'lost':
      return {
        title: t('desktop.notices.lost'),
        body: t('desktop.notices.lostText', { sentence: shopWords(words, notice.health).sentence }),
      };
    case 'back':
      return { title: t('desktop.notices.back'), body: shopWords(words, notice.health).sentence };
    case 'asks':
      return {
        title: t('desktop.notices.asks'),
        body: t('desktop.notices.asksText', { name: fit(notice.name) }),
      };
    case 'finished': {
      const { id, file, printer } = notice.job;
      const told = { file: fit(file), job: fit(id) };
      return {
        title: t('desktop.notices.finished'),
        body:
          printer === null
            ? t('desktop.notices.finishedText', told)
            : t('desktop.notices.finishedOn', { ...told, printer: fit(printer) }),
      };
    }
    case 'low': {
      const { id, filament, remainingMg, totalMg } = notice.spool;
      const product = filaments.get(filament);
      const told = {
        spool: fit(id),
        remaining: words.roughly(remainingMg),
        total: words.roughly(totalMg),
      };
      return {
        title: t('desktop.notices.low'),
        body:
          product === undefined
            ? t('desktop.notices.lowText', told)
            : t('desktop.notices.lowOf', { ...told, product: fit(productName(product)) }),
      };
    }
    case 'summary':
      return { title: t('desktop.notices.summary'), body: summary(words, notice) };
  }
}

function summary({ t }: Words, { finished, low }: Extract<Notice, { kind: 'summary' }>): string {
  const prints = t('desktop.notices.prints', { count: finished });
  const spools = t('desktop.notices.spools', { count: low });
  if (finished > 0 && low > 0) return t('desktop.notices.both', { prints, spools });
  return t('desktop.notices.only', { what: low > 0 ? spools : prints });
}

function fit(name: string): string {
  return oneLine(name, NAME);
}

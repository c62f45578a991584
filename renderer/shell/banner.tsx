import { MonitorCheck } from 'lucide-react';
import { Trans } from 'react-i18next';
import { NoticeLine } from '../parts/notice-line.tsx';
import { Moment, Since } from '../parts/time.tsx';
import { ToneIcon } from '../parts/tone-icon.tsx';
import { useFreshness } from '../store/freshness.ts';
import { useWords } from '../store/language.ts';
import { useReplica } from '../store/replica.ts';
import { troublesOf } from '../view/troubles.ts';
import type { Trouble } from '../view/troubles.ts';
import { ReloadButton } from './reload-button.tsx';
import { useScreen } from './route.ts';

/** Shows ongoing shop-wide problems and the age of the displayed data on every screen. */
export function Banner() {
  const words = useWords();
  const health = useReplica((replica) => replica.health);
  const connection = useReplica((replica) => replica.connection);
  const loaded = useReplica(({ index }) => index !== null);
  // Until the records load, the loading screen shows the problem instead.
  const troubles = loaded ? troublesOf(words, health, connection) : [];
  const [worst] = troubles;
  return (
    <>
      <div
        className="banner"
        data-tone={worst?.tone}
        data-shown={worst !== undefined}
        {...(worst === undefined ? {} : { role: 'region', 'aria-label': words.t('shell.banner.label') })}
      >
        {/* Screen readers only announce a live region that existed before its content. */}
        <div role="status" className="banner-lines">
          {troubles.map(({ key, tone, sentence, help }) => (
            <p key={key} data-tone={tone}>
              <ToneIcon tone={tone} size={16} />
              <span>
                {sentence}
                {help !== '' && <span className="banner-help"> {help}</span>}
              </span>
            </p>
          ))}
        </div>
        {worst !== undefined && <Age />}
        <Ways troubles={troubles} />
      </div>
      <NoticeLine scope="page" />
    </>
  );
}

function Age() {
  const { t } = useWords();
  const until = useFreshness((freshness) => freshness.until);
  if (until === null) return null;
  return (
    <p className="banner-fresh">
      <Trans
        t={t}
        i18nKey="shell.banner.shown"
        components={{ moment: <Moment at={until} />, since: <Since at={until} /> }}
      />
    </p>
  );
}

/** The alerts' recovery actions, deduplicated. */
function Ways({ troubles }: Readonly<{ troubles: readonly Trouble[] }>) {
  const { t } = useWords();
  const screen = useScreen();
  const leadsTo = (way: Trouble['way']) => troubles.some((trouble) => trouble.way === way);
  return (
    <>
      {leadsTo('reload') && <ReloadButton />}
      {leadsTo('shop') && screen !== 'shop' && (
        <a href="#/shop" className="button small">
          <MonitorCheck aria-hidden size={13} />
          {t('shell.banner.shop')}
        </a>
      )}
    </>
  );
}

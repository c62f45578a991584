/** What a template has made of a short and a long text, and what is wrong with it. */
import { onlineIn } from '#shared/attention/parts.ts';
import { formatDoubt, formatFillState } from '#shared/contract/personalised-messages.ts';
import type { Part } from '#shared/domain/parts/schema.ts';
import { trialState } from '#shared/domain/templates/tasks.ts';
import { isHarmless, type Trial, trialsOf } from '#shared/domain/templates/trial.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { Allowed } from '../../components/allowed.tsx';
import { useRunCommand } from '../../store/commands/command-context.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useRecord, useReplica } from '../../store/replica/replica-store.ts';
import { Thumbnail } from '../files/thumbnail.tsx';
import { Size, Warning } from '../models/model-facts.tsx';
import { ColourChoices } from './colours.tsx';

function Sample({ trial: { text, sample } }: Readonly<{ trial: Trial }>) {
  const translator = useTranslator();
  const file = useRecord('files', sample?.fileId ?? null);
  if (sample === undefined) return null;
  const doubts = sample.doubts.map((doubt) => formatDoubt(translator, doubt));
  return (
    <figure className="template-sample">
      <Thumbnail file={file} />
      <figcaption>
        <strong>{text}</strong>
        <p className="muted">{file?.mesh && <Size sizeMm={file.mesh.sizeMm} />}</p>
        {doubts.length > 0 && (
          <Warning text={[...doubts, translator.t('personalised.trial.waits')].join(' ')} />
        )}
      </figcaption>
    </figure>
  );
}

/** A failed command is shown at `scope`. */
export function TemplateTrial({ template, scope }: Readonly<{ template: Part; scope: string }>) {
  const translator = useTranslator();
  const { t } = translator;
  const run = useRunCommand();
  const shop = useReplica(({ tables }) => tables);
  const state = trialState(shop, template, onlineIn(useReplica(({ health }) => health)));
  const trials = trialsOf(template, shop.products.values());
  const warnings = distinct(trials.flatMap(({ sample }) => sample?.warnings ?? []));
  const failed = state?.code === 'failed' && trials.find(({ sample }) => sample === undefined);
  return (
    <div className="template-trial">
      <ColourChoices template={template} scope={scope} />
      <div className="template-samples">
        {trials.map((trial) => (
          <Sample key={trial.text} trial={trial} />
        ))}
      </div>
      <div role="status">
        {warnings.map((detail) => (
          <Warning key={detail} text={formatDoubt(translator, { code: 'warning', detail })} />
        ))}
        {warnings.length > 0 && warnings.every((warning) => isHarmless(template, warning)) && (
          <p className="muted">{t('personalised.trial.harmless')}</p>
        )}
        {(state?.code === 'rendering' || state?.code === 'noProgram') && (
          <p className="muted">{t(`personalised.trial.${state.code}`)}</p>
        )}
        {failed && (
          <Warning text={joinFacts(failed.text, formatFillState(translator, state))}>
            <Allowed needs="part.setTemplate">
              <button
                type="button"
                className="button"
                onClick={() => run({ type: 'part.setTemplate', id: template.id }, scope)}
              >
                {t('jobs.history.tryAgain')}
              </button>
            </Allowed>
          </Warning>
        )}
      </div>
    </div>
  );
}

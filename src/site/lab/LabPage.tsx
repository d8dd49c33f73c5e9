import './lab.css';
import { LAB_TEXTS, useTexts } from '../../i18n';
import { EXPERIMENT_IDS } from '../../lab';
import { Icon } from '../../ui';
import { PageHeading } from '../../views/layout/PageHeading';
import { OpeningPicture } from '../shell/OpeningPicture';
import { PageShell } from '../shell/PageShell';
import { ExperimentPage } from './ExperimentPage';
import { CUSTOM_EXPERIMENT, experimentPreset } from './lab-address';

/** Shows the experiment that the URL names, or the list of all experiments. */
export function LabPage({ address }: { readonly address: string }) {
  const id = new URLSearchParams(address.slice(1)).get('lab') ?? '';
  const preset = experimentPreset(id);
  return (
    <PageShell look="lab" page="lab" content={preset === null ? '' : 'run'}>
      {preset === null ? (
        <ExperimentList fault={id !== ''} />
      ) : (
        <ExperimentPage key={id} preset={preset} address={address} />
      )}
    </PageShell>
  );
}

/** Lists all the experiments with their questions. `fault` is true if the URL names an unknown one. */
function ExperimentList({ fault }: { readonly fault: boolean }) {
  const texts = useTexts(LAB_TEXTS);
  return (
    <main className="lab-list">
      <OpeningPicture page="lab">
        <div className="lab-list__head intro">
          <PageHeading>{texts.heading}</PageHeading>
          <p>{texts.intro}</p>
          {fault ? (
            <p className="lab__fault" role="status">
              {texts.unknown}
            </p>
          ) : null}
        </div>
      </OpeningPicture>
      <ul className="lab-list__items">
        {[...EXPERIMENT_IDS, CUSTOM_EXPERIMENT.id].map((id) => (
          <li key={id}>
            <a className="lab-list__item" href={`#lab=${id}`}>
              <h2>
                {texts.experiments[id].title}
                <Icon name="next" />
              </h2>
              <p>{texts.experiments[id].about}</p>
            </a>
          </li>
        ))}
      </ul>
    </main>
  );
}

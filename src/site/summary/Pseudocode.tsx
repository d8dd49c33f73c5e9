import { LISTING_TEXTS, useTexts } from '../../i18n';
import { ALGORITHM_START_ADDRESS } from '../../store/route';
import { articleAddress, hasArticle } from '../../store/texts/article-address';
import { Listing } from '../../tools/algorithm/Listing';
import { listingAsText } from '../../tools/algorithm/listing-rows';
import { CopyText } from '../../views/CopyLink';

export function Pseudocode() {
  const { language } = useTexts();
  const texts = useTexts(LISTING_TEXTS);
  // If the browser denies access to the clipboard, the reader can still copy a selection.
  const select = () => getSelection()?.selectAllChildren(document.querySelector('.listing') as Node);
  return (
    <section id="line-pseudocode" className="summary-part">
      <h2>{texts.title}</h2>
      <div className="wrap">
        <a className="button" href={ALGORITHM_START_ADDRESS}>
          {texts.run}
        </a>
        <CopyText text={texts.copy} copied={texts.copied} content={() => listingAsText(texts)} onRefused={select} />
      </div>
      <Listing
        texts={texts}
        linkTo={(section) =>
          hasArticle() && (
            <a className="listing__why" href={articleAddress(language, section)}>
              {texts.readWhy}
            </a>
          )
        }
      />
    </section>
  );
}

// A page's headline has a fixed height, so that live text never moves the page. A longer text gets smaller type.

/** The steps are in gofka.css. In the last step, the headline scrolls. */
const LAST_STEP = 4;

const fittedFor = new WeakMap();
let isScheduled = false;

function fit() {
  isScheduled = false;
  const headline = document.querySelector('#main .hero > .health');
  if (!headline) return;
  // While only figures and the second sentence change, the type doesn't grow again: it would flicker.
  const said = headline.querySelector('.said').textContent.replace(/[\d.,]/g, '');
  const subject = [said, headline.clientWidth, document.fonts.status, document.body.className].join();
  let step = fittedFor.get(headline) === subject ? Number(headline.dataset.fit) : 0;
  fittedFor.set(headline, subject);
  headline.dataset.fit = step;
  while (step < LAST_STEP && headline.scrollHeight > headline.clientHeight + 1) headline.dataset.fit = ++step;
  if (step === LAST_STEP) headline.tabIndex = 0;
  else headline.removeAttribute('tabindex');
}

function schedule() {
  if (!isScheduled) requestAnimationFrame(fit);
  isScheduled = true;
}

new MutationObserver(schedule).observe(document.body, { subtree: true, childList: true, characterData: true });
addEventListener('resize', schedule);
document.fonts.addEventListener('loadingdone', schedule);

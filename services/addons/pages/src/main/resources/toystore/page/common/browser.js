// Says so if the browser is too old for the page. This is no module, and has only syntax that every browser knows.

(function () {
  var script = document.currentScript;
  var isForDesk = !script || script.hasAttribute('data-desk');
  var hasBasics = window.AbortSignal && 'timeout' in AbortSignal && 'inert' in document.body && CSS.supports('width', '1cqmin');
  var page = document.getElementById('page');
  if (!page || (hasBasics && (!isForDesk || 'toSorted' in [] && 'toReversed' in []))) {
    return;
  }
  var notice = document.createElement('p');
  notice.className = 'too-old';
  notice.setAttribute('role', 'alert');
  notice.textContent = 'This browser is too old for this page. Please update it, or use another device. The page needs at least '
    + (isForDesk ? 'Chrome or Edge 110, Firefox 115' : 'Chrome or Edge 105, Firefox 112') + ', or Safari 16. An iPhone needs iOS 16.';
  // Without its element, the page stops at its first drawing.
  document.body.replaceChild(notice, page);
})();

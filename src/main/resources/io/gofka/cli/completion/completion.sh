# Completion for gofka, and the command itself unless it is on the PATH. 'gofka completion --help' says how to load it.

if ! (unset -f gofka; unalias gofka; command -v gofka) >/dev/null 2>&1; then
  function gofka {
    local script=@SCRIPT@ jar=@JAR@ classes=${XDG_CACHE_HOME:-$HOME/.cache}/gofka/classes.jsa
    if [[ -n $script ]]; then
      "$script" "$@"
      return
    fi
    # Short commands start faster without the second compiler; servers and measurements need it.
    local -a options
    options=(-Dgofka.command=gofka)
    case "${1-}" in
      '' | server | perf) ;;
      *)
        options+=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xlog:disable "-Dgofka.class.archive=$classes")
        # The JVM can crash on an archive that is cut short.
        [[ -r $classes && -r $classes.crc && $(<"$classes.crc") == "$(($(wc -c <"$classes"))) "* ]] &&
          options+=(-XX:+VerifySharedSpaces "-XX:SharedArchiveFile=$classes")
        ;;
    esac
    java "${options[@]}" -jar "$jar" "$@"
  }
fi

# Each of these functions answers in REPLY.
_gofka_commands() {
  case "$1" in
@COMMANDS@    *) REPLY='' ;;
  esac
}

_gofka_options() {
  case "$1" in
@OPTIONS@    *) REPLY='' ;;
  esac
}

_gofka_arguments() {
  case "$1" in
@ARGUMENTS@    *) REPLY='' ;;
  esac
}

_gofka_value() {
  case "$1" in
@VALUES@    *) return 1 ;;
  esac
}

# KIND LINE: the names of all profiles; or of topics, subjects, groups, applications or open transactions, asked for once in half
# a minute at the cluster that the line names.
_gofka_names() {
  [[ -n ${ZSH_VERSION-} ]] && setopt local_options bash_rematch ksh_arrays
  local kind=$1 line=$2 option pattern=' (-b[= ]*|--bootstrap(-server)?[= ]+)([^ ]+)'
  if [[ $kind == profiles ]]; then
    REPLY=$(gofka profiles --names 2>/dev/null </dev/null)
    return
  fi
  set -- "$kind" --names --timeout 3
  [[ $line =~ $pattern ]] && set -- "$@" --bootstrap "${BASH_REMATCH[3]}"
  for option in @CONNECTION@; do
    pattern="--${option}[= ]+([^ ]+)"
    [[ $line =~ $pattern ]] && set -- "$@" "--$option" "${BASH_REMATCH[1]/#\~/$HOME}"
  done
  [[ $line == *' --tls '* ]] && set -- "$@" --tls
  local question="$* ${GOFKA_PROFILE-} ${GOFKA_BOOTSTRAP-}"
  if [[ $question != "${_gofka_asked-}" ]] || ((SECONDS - _gofka_asked_at > 30)); then
    _gofka_found=$(gofka "$@" 2>/dev/null </dev/null)
    _gofka_asked=$question
    _gofka_asked_at=$SECONDS
  fi
  REPLY=$_gofka_found
}

# CURRENT WORD...: what may follow these words. @files and @topics stand for the names of those.
_gofka_words() {
  local current=$1 called='' previous=$2 word commands
  shift 2
  for word in "$@"; do
    _gofka_commands "$called"
    [[ " $REPLY " == *" $word "* ]] && called+=" $word"
    previous=$word
  done
  if _gofka_value "$called $previous"; then
    return
  elif [[ $current == -* ]]; then
    _gofka_options "$called"
  elif [[ $called == ' configs'* && ($previous == topic || $previous == group) ]]; then
    REPLY="@${previous}s"
  else
    _gofka_commands "$called"
    commands=$REPLY
    _gofka_arguments "$called"
    REPLY="$commands $REPLY"
  fi
}
